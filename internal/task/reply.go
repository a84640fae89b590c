package task

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"time"
)

// packedMark starts a packed change among the lines of JSON. Its length follows.
const packedMark = 0

// Pack appends the binary form of a change.
func (c *Change) Pack(to []byte) []byte {
	for _, n := range [...]int64{int64(c.Size), c.Lease, c.Revision, packTime(c.Time), packTime(c.After), packTime(c.Before)} {
		to = binary.AppendVarint(to, n)
	}
	for _, field := range [...][]byte{[]byte(c.Kind), []byte(c.Manager), []byte(c.Object), c.Key, c.Value, c.Previous} {
		to = append(binary.AppendVarint(to, int64(len(field))), field...)
	}
	return to
}

// Unpack reverses [Change.Pack], and returns the data after the change. The change refers to the data.
func Unpack(data []byte) (c Change, rest []byte, err error) {
	number := func() int64 {
		n, size := binary.Varint(data)
		if size <= 0 {
			err = io.ErrUnexpectedEOF
			return 0
		}
		data = data[size:]
		return n
	}
	field := func() (content []byte) {
		if n := number(); n < 0 || n > int64(len(data)) {
			err = io.ErrUnexpectedEOF
		} else if n > 0 {
			content, data = data[:n:n], data[n:]
		}
		return content
	}
	c.Size, c.Lease, c.Revision = int(number()), number(), number()
	c.Time, c.After, c.Before = unpackTime(number()), unpackTime(number()), unpackTime(number())
	c.Kind, c.Manager, c.Object = ChangeKind(field()), string(field()), string(field())
	c.Key, c.Value, c.Previous = field(), field(), field()
	return c, data, err
}

func packTime(at time.Time) int64 {
	if at.IsZero() {
		return 0
	}
	return at.UnixNano()
}

func unpackTime(nanoseconds int64) time.Time {
	if nanoseconds == 0 {
		return time.Time{}
	}
	return time.Unix(0, nanoseconds).UTC()
}

// WriteReply writes a reply as a line of JSON, or a change in binary form, which takes a fraction of the CPU time.
func WriteReply(to *bufio.Writer, reply Reply) error {
	if reply.Change == nil {
		return json.NewEncoder(to).Encode(reply)
	}
	frame := reply.Change.Pack(append(to.AvailableBuffer(), packedMark, 0, 0, 0, 0))
	binary.BigEndian.PutUint32(frame[1:], uint32(len(frame)-5)) //nolint:gosec // etcd's values are far smaller.
	_, err := to.Write(frame)
	return err
}

// ReadReply reads what [WriteReply] has written.
func ReadReply(from *bufio.Reader) (reply Reply, err error) {
	head, err := from.Peek(5)
	if err != nil {
		return reply, err
	}
	if head[0] != packedMark {
		line, err := from.ReadBytes('\n')
		if err == nil {
			err = json.Unmarshal(line, &reply)
		}
		return reply, err
	}
	frame := make([]byte, len(head)+int(binary.BigEndian.Uint32(head[1:])))
	_, err = io.ReadFull(from, frame)
	change, _, invalid := Unpack(frame[len(head):])
	return Reply{Change: &change}, errors.Join(err, invalid)
}
