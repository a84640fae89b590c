package source

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// shownTime is how times are printed: with the offset, so that they can be pasted into a flag.
const shownTime = "2006-01-02 15:04:05.999 -07:00"

var (
	agePart   = regexp.MustCompile(`^\s*([0-9]+(?:\.[0-9]+)?)\s*([a-z]+)`)
	offset    = regexp.MustCompile(`(?i)^(.*[0-9]:[0-9]{2}(?:[.,][0-9]+)?)\s*(z|[+-][0-9]{2}(?::?[0-9]{2})?)$`)
	timeUnits = map[time.Duration][]string{
		time.Second: {"s", "sec", "second"}, time.Minute: {"m", "min", "minute"}, time.Hour: {"h", "hr", "hour"},
		24 * time.Hour: {"d", "day"}, 7 * 24 * time.Hour: {"w", "week"},
	}
)

// ParseTime reads a time in the past as people type it, to the millisecond. Without a zone, it is in the zone of now.
func ParseTime(flag, text string, now time.Time) (time.Time, error) {
	at, ok := parseAge(strings.ToLower(strings.TrimSpace(text)), now)
	if !ok {
		at, ok = parseClock(strings.Join(strings.Fields(text), " "), now)
	}
	switch {
	case !ok:
		return at, fmt.Errorf("--%s %q is not a time: write it like '10m ago', 14:05, 'yesterday 14:05', '2026-03-01 14:05:30' or 2026-03-01T13:05:30Z", flag, text)
	case at.Year() <= 1: // Scripts print an unset time like this, and it would mean that the flag is unset.
		return at, fmt.Errorf("--%s %q is an unset time: pass the time that you mean", flag, text)
	case at.After(now.Add(time.Minute)): // Clocks differ a little.
		return at, fmt.Errorf("--%s %q is in the future: it was read as %s; for an earlier day, add the date or 'yesterday'", flag, text, DescribeTime(at))
	}
	return at.Truncate(time.Millisecond), nil
}

// DescribeTime formats a time in its own zone and in UTC.
func DescribeTime(at time.Time) string {
	return fmt.Sprintf("%s (%s)", at.Format(shownTime), at.UTC().Format("2006-01-02T15:04:05.999Z"))
}

// parseAge reads "now", "10m ago", "1h30m" or "2 days ago".
func parseAge(text string, now time.Time) (time.Time, bool) {
	if text == "now" {
		return now, true
	}
	rest, found := strings.TrimSpace(strings.TrimSuffix(strings.TrimPrefix(text, "-"), "ago")), false
	for ; rest != ""; rest = strings.TrimSpace(rest) {
		part := agePart.FindStringSubmatch(rest)
		if part == nil {
			return now, false
		}
		count, err := strconv.ParseFloat(part[1], 64)
		unit := unitOf(part[2])
		if err != nil || unit == 0 || count*unit.Hours() > 1e6 {
			return now, false
		}
		now, rest, found = now.Add(-time.Duration(count*float64(unit))), rest[len(part[0]):], true
	}
	return now.Truncate(time.Millisecond), found
}

func unitOf(word string) time.Duration {
	for unit, names := range timeUnits {
		for _, name := range names {
			if word == name || len(name) > 1 && word == name+"s" {
				return unit
			}
		}
	}
	return 0
}

// parseClock reads a date, a time of day, or both. A time of day alone is today.
func parseClock(text string, now time.Time) (time.Time, bool) {
	text, zone := cutZone(text, now.Location())
	text, now = strings.ToUpper(text), now.In(zone)
	for _, layout := range []string{"2006-01-02 15:04:05", "2006-01-02 15:04", time.DateOnly} {
		for _, layout := range []string{layout, strings.Replace(layout, " ", "T", 1)} {
			if at, err := time.ParseInLocation(layout, text, zone); err == nil {
				return at, true
			}
		}
	}
	text, yesterday := strings.CutPrefix(text, "YESTERDAY ")
	text = strings.TrimPrefix(text, "TODAY ")
	for _, layout := range []string{time.TimeOnly, "15:04"} {
		clock, err := time.Parse(layout, text)
		if err != nil {
			continue
		}
		at := time.Date(now.Year(), now.Month(), now.Day(), clock.Hour(), clock.Minute(), clock.Second(), clock.Nanosecond(), zone)
		if yesterday {
			at = at.AddDate(0, 0, -1)
		}
		return at, true
	}
	return now, false
}

// cutZone removes an offset or an IANA zone name from the end. Abbreviations other than UTC are ambiguous, and are not read.
func cutZone(text string, local *time.Location) (string, *time.Location) {
	if parts := offset.FindStringSubmatch(text); parts != nil {
		for _, layout := range []string{"Z07:00", "Z0700", "Z07"} {
			if at, err := time.Parse(layout, strings.ToUpper(parts[2])); err == nil {
				_, seconds := at.Zone()
				return parts[1], time.FixedZone("", seconds)
			}
		}
	}
	if i := strings.LastIndex(text, " "); i > 0 {
		if name := text[i+1:]; strings.EqualFold(name, "UTC") {
			return text[:i], time.UTC
		} else if zone, err := time.LoadLocation(name); err == nil && strings.Contains(name, "/") {
			return text[:i], zone
		}
	}
	return text, local
}
