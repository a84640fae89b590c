package v1alpha1

// CronSchedule is a cron expression.
//
// +kubebuilder:validation:MaxLength=128
// +kubebuilder:validation:XValidation:rule=`self.matches('(?i)^ *(@(hourly|daily|midnight|weekly|monthly|yearly|annually)|([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?(,([*?]|[0-5]?[0-9](-[0-5]?[0-9])?)(/0*[1-9][0-9]*)?)* +([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?(,([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?)* +([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?)* +([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?(,([*?]|(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?)* +([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?(,([*?]|([0-7]|sun|mon|tue|wed|thu|fri|sat)(-([0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?)*) *$')`,message="a schedule has five fields as in cron: minute (0-59), hour (0-23), day of month (1-31), month (1-12) and day of week (0-7), such as 15 3 * * *; or it is @hourly, @daily, @weekly or @monthly"
// +kubebuilder:validation:XValidation:rule=`!self.matches('(?i)^ *[^ ]+ +[^ ]+ +(3[01]([,-]3[01])* +(0?2|feb)|31 +(0?[2469]|11|feb|apr|jun|sep|nov)(,(0?[2469]|11|feb|apr|jun|sep|nov))*) +[*?] *$')`,message="the schedule would never be due, because its months do not have its day: every month has the days 1 to 28"
type CronSchedule = string

// TimeZone is an IANA time zone name.
//
// +kubebuilder:validation:MaxLength=64
// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$') && self != 'Local' && timestamp('2000-01-01T00:00:00Z').getHours(self) >= 0`,message="a time zone is a name of the IANA database, in its spelling, such as Europe/Berlin, or UTC"
type TimeZone = string

// BackupRepeat repeats the backup of an external etcd on a schedule.
type BackupRepeat struct {
	// Schedule is a standard cron expression, as in an EtcdCluster.
	// +required
	Schedule CronSchedule `json:"schedule"`

	// TimeZone of the schedule, such as Europe/Berlin. Defaults to UTC.
	// +optional
	TimeZone TimeZone `json:"timeZone,omitempty"`

	// Suspend stops the schedule and its retention.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// Retention selects the scheduled backups to keep. The latest verified backup is never deleted.
	// Defaults to {keepLast: 7, keepDaily: 7}.
	// +optional
	Retention *BackupRetention `json:"retention,omitempty"`
}
