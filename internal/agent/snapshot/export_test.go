package snapshot

// Unfinished is for the tests beside.
var Unfinished = unfinished
