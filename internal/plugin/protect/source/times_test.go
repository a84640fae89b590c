package source

import (
	"strings"
	"testing"
	"time"
)

func TestParseTime(t *testing.T) {
	now := time.Date(2026, 3, 1, 14, 30, 0, 0, time.FixedZone("", 3600))
	for text, want := range map[string]string{
		"now": "03-01 13:30:00", "10m ago": "03-01 13:20:00", "10m": "03-01 13:20:00", "-1h30m": "03-01 12:00:00", " 2 Days  ago": "02-27 13:30:00",
		"1.5 hours ago": "03-01 12:00:00", "1 min 30 secs ago": "03-01 13:28:30", "14:05": "03-01 13:05:00", "9:05:30": "03-01 08:05:30", "15:00": "is in the future", "14:30:29": "03-01 13:30:29",
		"Yesterday 14:05": "02-28 13:05:00", "13:05 utc": "03-01 13:05:00", "2026-02-28": "02-27 23:00:00", "2026-03-01 14:05": "03-01 13:05:00",
		"2026-03-01T14:05:30.25": "03-01 13:05:30.25", "2026-03-01t13:05:30z": "03-01 13:05:30", "2026-03-01 08:05:30 -0500": "03-01 13:05:30",
		"2026-03-01 14:05:30.250 +01:00": "03-01 13:05:30.25", "2026-03-01 22:05 Asia/Tokyo": "03-01 13:05:00",
		"": "is not a time", "ago": "is not a time", "10": "is not a time", "10ms ago": "is not a time", "2 months ago": "is not a time", "14:05 CST": "is not a time",
		"01/03/2026": "is not a time", "2026-02-30": "is not a time", "99999999999w": "is not a time", "today 15:00": "is in the future", "2027-01-01": "is in the future",
	} {
		at, err := ParseTime("at", text, now)
		if got := at.UTC().Format("01-02 15:04:05.999"); err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %s, %v; want %s", text, got, err, want)
		}
	}
}

func TestParseTime_RefusesTheZeroTime(t *testing.T) {
	for _, text := range []string{"0001-01-01T00:00:00Z", "0001-01-01", "0001-01-01 01:00:00 +01:00"} {
		_, err := ParseTime("older-than", text, time.Now())
		if err == nil || !strings.Contains(err.Error(), "unset time") {
			t.Errorf("%s: %v", text, err)
		}
	}
}
