// Package survivor goes on with the data of one member when its cluster has lost its majority for good. Because it reads and writes etcd's WAL, it
// also has [RaiseIndex], which restores and rollbacks use.
//
// # Why it is safe
//
// Etcd acknowledges a write when a majority has it in its log. A member learns later, or never, that the majority has it, and puts it into its database
// then. So a survivor's database may lack acknowledged writes, and so may what etcd --force-new-cluster keeps, which drops all that the member did not
// know to be committed. [Revive] keeps the whole log:
//
//  1. The database is copied. The member's own files are only read, and are moved aside in the end, until the restore is confirmed.
//  2. The copy becomes the database of a cluster of two, of which one member does not exist. What the log has beyond the database is written to its log,
//     as committed, without the changes of membership. Etcd itself applies it. Without a majority it has no leader, so nothing else changes: no lease
//     expires, nothing is compacted. All its sockets are files in its folder: it reaches no other member, and none reaches it.
//  3. From the result a volume is filled as from a backup: the member is alone in a new cluster, whose ID no old member has, so that none can join
//     it or vote in it. Revisions are raised, and all before are compacted, so that clients that watch or cache begin anew. Users, roles, leases and
//     alarms stay.
//
// The caller first makes certain that no old member can run again with its data. Otherwise two that came back would be a majority of the old
// cluster, and serve it beside the new one.
//
// Each step can be cut off, and done again: what is half made is made anew from the member's own files.
//
// # What can be lost
//
// Let a database end with revision R, the log lead on to revision L, and the new cluster begin with N.
//
//   - Up to R, everything was committed, and is there.
//   - From R+1 to L, everything is there. Some of it may never have been acknowledged: to its client, such a write failed or timed out. That is
//     allowed, since who is told so cannot know whether it was written.
//   - After L, only the lost members could say whether there was anything. The operator chooses the survivor that lacks the least (restores.Best): who wins an
//     election has all that was acknowledged, and it compares logs as elections do. If a majority of the members survives, nothing is lost. Else writes of
//     the last moments may be, and nobody can tell how many. Do not derive a number from N, which was only chosen to be higher than any that clients saw.
//
// A log whose end is torn lacks nothing: a member acknowledges what is on its disk. One that is damaged before its end may lack acknowledged writes, so
// [Revive] refuses it unless told otherwise. Databases have no checksums of their own: a value that was changed on the disk is not noticed.
package survivor
