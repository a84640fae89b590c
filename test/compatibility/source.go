package compatibility

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
)

// parseSource parses the Go files below a directory, without tests.
func parseSource(directory string) (files []*ast.File, err error) {
	err = filepath.WalkDir(directory, func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		files = append(files, file)
		return err
	})
	return files, err
}

// specs returns the top-level declarations of one kind.
func specs[Spec ast.Spec](file *ast.File) (found []Spec) {
	for _, declaration := range file.Decls {
		if group, ok := declaration.(*ast.GenDecl); ok {
			for _, spec := range group.Specs {
				if wanted, ok := spec.(Spec); ok {
					found = append(found, wanted)
				}
			}
		}
	}
	return found
}

// stringValue returns the string literal that a declaration assigns to its i-th name, if there is one.
func stringValue(spec *ast.ValueSpec, i int) string {
	if i >= len(spec.Values) {
		return ""
	}
	value, _ := strconv.Unquote(types.ExprString(spec.Values[i]))
	return value
}

// readConstants adds the reasons of conditions and events, and the keys of labels and annotations.
func (s Surface) readConstants(checkout string) error {
	files, err := parseSource(filepath.Join(checkout, "internal"))
	if err != nil {
		return err
	}
	for _, file := range files {
		for _, spec := range specs[*ast.ValueSpec](file) {
			for i, name := range spec.Names {
				switch value := stringValue(spec, i); {
				case value != "" && strings.HasPrefix(name.Name, "Reason"):
					s["reason "+value] = ""
				case strings.HasPrefix(value, "etcd.etcd.io/"):
					s["metadata "+value] = ""
				}
			}
		}
	}
	return nil
}

// readGoAPI adds the exported names in api/ with their types. An alias is the same type as its target, so a declaration that uses one
// matches a release that used either name.
func (s Surface) readGoAPI(checkout string) error {
	files, err := parseSource(filepath.Join(checkout, "api"))
	if err != nil {
		return err
	}
	aliases := map[string]string{}
	for _, file := range files {
		for _, spec := range specs[*ast.TypeSpec](file) {
			if spec.Assign.IsValid() {
				aliases[spec.Name.Name] = types.ExprString(spec.Type)
			}
		}
	}
	for _, file := range files {
		declarations(file, func(name, typ string) {
			s["go "+file.Name.Name+"."+name+" "+typ] = ""
			if target, isAlias := aliases[typ]; isAlias {
				s["go "+file.Name.Name+"."+name+" "+target] = ""
			}
		})
	}
	return nil
}

// declarations calls add for each exported type, field, constant, variable, function and method of a file.
func declarations(file *ast.File, add func(name, typ string)) {
	for _, spec := range specs[*ast.TypeSpec](file) {
		if spec.Name.IsExported() {
			addType(spec, add)
		}
	}
	for _, spec := range specs[*ast.ValueSpec](file) {
		for i, name := range spec.Names {
			if !name.IsExported() {
				continue
			}
			typ := "untyped"
			if spec.Type != nil {
				typ = types.ExprString(spec.Type)
			}
			add(name.Name, strings.TrimSpace(typ+" "+stringValue(spec, i)))
		}
	}
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Name.IsExported() {
			add(fieldTypes(function.Recv)+function.Name.Name, "func"+fieldTypes(function.Type.Params)+fieldTypes(function.Type.Results))
		}
	}
}

func addType(spec *ast.TypeSpec, add func(name, typ string)) {
	structure, isStruct := spec.Type.(*ast.StructType)
	if !isStruct {
		add(spec.Name.Name, types.ExprString(spec.Type))
		return
	}
	add(spec.Name.Name, "struct")
	for _, field := range structure.Fields.List {
		if len(field.Names) == 0 {
			add(spec.Name.Name+" embeds", types.ExprString(field.Type))
		}
		for _, name := range field.Names {
			if name.IsExported() {
				add(spec.Name.Name+"."+name.Name, types.ExprString(field.Type))
			}
		}
	}
}

// fieldTypes formats a receiver, parameters or results without their names, which callers do not depend on.
func fieldTypes(list *ast.FieldList) string {
	if list == nil {
		return ""
	}
	var all []string
	for _, field := range list.List {
		for range max(1, len(field.Names)) {
			all = append(all, types.ExprString(field.Type))
		}
	}
	return "(" + strings.Join(all, ", ") + ")"
}
