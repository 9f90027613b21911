// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"encoding/binary"
	"fmt"
	"math"
)

// A packed value is one of these tags, followed by its content. JSON would be several times slower to read, and would not preserve the
// types of numbers and of nil slices. Packed values never leave the process.
const (
	nullTag byte = iota
	falseTag
	trueTag
	intTag
	floatTag
	stringTag
	nilSliceTag
	sliceTag
	nilMapTag
	mapTag
)

// appendPacked appends a value of an unstructured object.
func appendPacked(to []byte, value any) ([]byte, error) {
	switch v := value.(type) {
	case nil:
		return append(to, nullTag), nil
	case bool:
		if v {
			return append(to, trueTag), nil
		}
		return append(to, falseTag), nil
	case int64:
		return binary.AppendUvarint(append(to, intTag), uint64(v)), nil
	case float64:
		return binary.AppendUvarint(append(to, floatTag), math.Float64bits(v)), nil
	case string:
		return appendString(append(to, stringTag), v), nil
	case []any:
		return appendSlice(to, v)
	case map[string]any:
		return appendMap(to, v)
	}
	return nil, fmt.Errorf("%T is not a JSON type", value)
}

func appendString(to []byte, s string) []byte {
	return append(binary.AppendUvarint(to, uint64(len(s))), s...)
}

func appendSlice(to []byte, items []any) (_ []byte, err error) {
	if items == nil {
		return append(to, nilSliceTag), nil
	}
	to = binary.AppendUvarint(append(to, sliceTag), uint64(len(items)))
	for _, item := range items {
		if to, err = appendPacked(to, item); err != nil {
			return nil, err
		}
	}
	return to, nil
}

func appendMap(to []byte, fields map[string]any) (_ []byte, err error) {
	if fields == nil {
		return append(to, nilMapTag), nil
	}
	to = binary.AppendUvarint(append(to, mapTag), uint64(len(fields)))
	for key, value := range fields {
		if to, err = appendPacked(appendString(to, key), value); err != nil {
			return nil, fmt.Errorf("%s: %w", key, err)
		}
	}
	return to, nil
}

// unpacker reads the output of appendPacked. The strings that it returns share the memory of its input.
type unpacker struct{ rest string }

func (u *unpacker) value() any {
	switch tag := u.take(1)[0]; tag {
	case falseTag, trueTag:
		return tag == trueTag
	case intTag:
		return int64(u.number())
	case floatTag:
		return math.Float64frombits(u.number())
	case stringTag:
		return u.take(u.number())
	case nilSliceTag:
		return []any(nil)
	case sliceTag:
		items := make([]any, u.number())
		for i := range items {
			items[i] = u.value()
		}
		return items
	case nilMapTag:
		return map[string]any(nil)
	case mapTag:
		n := u.number()
		fields := make(map[string]any, n)
		for range n {
			key := u.take(u.number())
			fields[key] = u.value()
		}
		return fields
	}
	return nil
}

func (u *unpacker) number() uint64 {
	n, length := binary.Uvarint([]byte(u.rest[:min(len(u.rest), binary.MaxVarintLen64)]))
	u.rest = u.rest[length:]
	return n
}

func (u *unpacker) take(n uint64) string {
	taken := u.rest[:n]
	u.rest = u.rest[n:]
	return taken
}
