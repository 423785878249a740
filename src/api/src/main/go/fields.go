package main

import (
	"reflect"
	"slices"
	"strings"
)

// A field of a struct, with what its json tag says.
type field struct {
	reflect.StructField
	jsonName    string
	jsonOptions []string
}

// Structs that encode themselves as null when they are empty.
var nullWhenZero = map[string]bool{"Time": true, "MicroTime": true, "RawExtension": true}

func fieldsOf(t reflect.Type) []field {
	var fields []field
	for i := range t.NumField() {
		tag := strings.Split(t.Field(i).Tag.Get("json"), ",")
		if tag[0] != "-" && t.Field(i).IsExported() {
			fields = append(fields, field{t.Field(i), tag[0], tag[1:]})
		}
	}
	return fields
}

func (f field) isPointer() bool {
	return f.Type.Kind() == reflect.Pointer
}

// Whether the fields of its type appear in JSON as the fields of its owner.
func (f field) isInline() bool {
	return f.Type.Kind() == reflect.Struct && f.jsonName == ""
}

// Whether JSON has the field even when it is zero or empty.
func (f field) isAlwaysEncoded() bool {
	if f.Type.Kind() == reflect.Struct {
		return !slices.Contains(f.jsonOptions, "omitzero") && !nullWhenZero[f.Type.Name()]
	}
	return !f.isPointer() && !slices.Contains(f.jsonOptions, "omitempty")
}

func withoutPointer(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

func isBytes(t reflect.Type) bool {
	return t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8
}
