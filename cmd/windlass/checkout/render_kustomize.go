// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"
)

// mount is where kustomize sees the checkout. It is not the root, so that a path with too many ".." leaves it.
const mount = "/windlass-checkout"

// kustomizing serializes builds, because kustomize keeps its OpenAPI schema in a global variable.
var kustomizing sync.Mutex

// kustomizationIn returns the path of a directory's kustomization, or "".
func (v *view) kustomizationIn(dir string) string {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		if v.isFile(path.Join(dir, name)) {
			return path.Join(dir, name)
		}
	}
	return ""
}

// kustomize builds the kustomization at a source's path with the source's overlay. If resources is not nil, it builds one that
// lists those instead.
func (v *view) kustomize(s Source, resources []string) ([]Object, error) {
	top := types.Kustomization{}
	name := path.Join(s.Path, konfig.DefaultKustomizationFileName())
	if resources == nil {
		name = v.kustomizationIn(s.Path)
		data, err := v.read(name)
		if err != nil {
			return nil, err
		}
		if top, _, err = v.kustomizationOf(name, data); err != nil {
			return nil, err
		}
	}
	for _, resource := range resources {
		top.Resources = append(top.Resources, "./"+relative(resource, s.Path))
	}
	if s.Tool == Flux {
		top.Namespace = cmp.Or(s.Namespace, top.Namespace)
	}
	s.Overlay.Components = slices.DeleteFunc(slices.Clone(s.Overlay.Components), func(dir string) bool {
		return s.Overlay.IgnoreMissingComponents && !remoteBase.MatchString(dir) && v.kustomizationIn(path.Join(s.Path, dir)) == ""
	})
	return v.run(name, s.Overlay.addTo(top), map[string][]byte{})
}

func (o Overlay) addTo(k types.Kustomization) types.Kustomization {
	k.NamePrefix = cmp.Or(o.NamePrefix, k.NamePrefix)
	k.NameSuffix = cmp.Or(o.NameSuffix, k.NameSuffix)
	k.Namespace = cmp.Or(o.Namespace, k.Namespace)
	k.Patches = append(k.Patches, o.Patches...)
	k.Components = slices.Concat(k.Components, o.Components)
	for _, image := range o.Images {
		k.Images = slices.DeleteFunc(slices.Clone(k.Images), func(own types.Image) bool { return own.Name == image.Name })
		k.Images = append(k.Images, image)
	}
	return k
}

// run builds top as if it were the file name. generated has further files that exist only for this build.
func (v *view) run(name string, top types.Kustomization, generated map[string][]byte) ([]Object, error) {
	top.BuildMetadata = append(slices.Clip(top.BuildMetadata), types.OriginAnnotations)
	data, err := yaml.Marshal(top)
	if err != nil {
		return nil, err
	}
	if name, err = v.resolve(name); err != nil {
		return nil, err
	}
	generated[name] = data

	kustomizing.Lock()
	defer kustomizing.Unlock()
	files := &kustomizeFiles{FileSystem: filesys.MakeFsInMemory(), view: v, generated: generated}
	defer files.restoreStderr()
	// Flux lets a kustomization read any file of the repository, and Argo CD can be configured to.
	options := &krusty.Options{LoadRestrictions: types.LoadRestrictionsNone, PluginConfig: types.DisabledPluginConfig()}
	resources, err := krusty.MakeKustomizer(options).Run(files, path.Join(mount, path.Dir(name)))
	if err != nil {
		return nil, errors.New(strings.NewReplacer(mount+"/", "", mount, ".").Replace(err.Error()))
	}
	return objectsOf(resources, path.Dir(name))
}

func objectsOf(resources resmap.ResMap, dir string) ([]Object, error) {
	var objects []Object
	for _, resource := range resources.Resources() {
		object := Object{Unstructured: &unstructured.Unstructured{}}
		if origin, err := resource.GetOrigin(); err == nil && origin != nil {
			object.File = path.Join(dir, filepath.ToSlash(cmp.Or(origin.Path, origin.ConfiguredIn)))
		}
		if err := resource.SetOrigin(nil); err != nil {
			return nil, err
		}
		data, err := resource.MarshalJSON()
		if err != nil {
			return nil, err
		}
		if err := object.UnmarshalJSON(data); err != nil {
			return nil, err
		}
		objects = append(objects, object)
	}
	return objects, nil
}

// kustomizeFiles shows a view to kustomize. The methods that a build does not call are those of an empty file system in memory.
type kustomizeFiles struct {
	filesys.FileSystem
	view      *view
	generated map[string][]byte
	// stderr is set while the process's standard error is muted.
	stderr *os.File
}

func (f *kustomizeFiles) locate(name string) (string, error) {
	name = path.Clean(filepath.ToSlash(name))
	if !within(name, mount) {
		return "", f.view.note(unsupported("a kustomization names a path outside the checkout"))
	}
	name, err := f.view.resolve(clean(strings.TrimPrefix(name, mount)))
	return name, f.view.note(err)
}

func (f *kustomizeFiles) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	name, err := f.locate(name)
	if err != nil {
		return "", "", err
	}
	exists, isDir := f.view.stat(name)
	switch {
	case isDir:
		return filesys.ConfirmedDir(filepath.Join(mount, name)), "", nil
	case exists || f.generated[name] != nil:
		return filesys.ConfirmedDir(filepath.Join(mount, path.Dir(name))), path.Base(name), nil
	}
	return "", "", &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
}

// ReadFile refuses a kustomization that would make kustomize use the network or a plugin, for which it has no option.
func (f *kustomizeFiles) ReadFile(requested string) ([]byte, error) {
	name, err := f.locate(requested)
	if err != nil {
		return nil, err
	}
	data, generated := f.generated[name]
	if !generated {
		if data, err = f.view.read(name); err != nil {
			return nil, err
		}
	}
	if !isKustomization(filepath.ToSlash(requested)) {
		return data, nil
	}
	cacheKey := name
	if generated {
		cacheKey = ""
	}
	k, isPartial, err := f.view.kustomizationOf(cacheKey, data)
	if err != nil {
		return data, nil //nolint:nilerr // kustomize reports an invalid file itself.
	}
	if err := f.check(k, path.Dir(filepath.ToSlash(requested))); err != nil {
		return nil, f.view.note(unsupported("%s %v", name, err))
	}
	// kustomize prints a notice about deprecated fields in each build, straight to standard error.
	if len(*k.CheckDeprecatedFields()) > 0 && f.stderr == nil {
		f.stderr = os.Stderr
		os.Stderr = nil
	}
	if isPartial {
		k.BuildMetadata = []string{types.OriginAnnotations} // kustomize refuses a kustomization without any field.
		return yaml.Marshal(k)
	}
	return data, nil
}

func (f *kustomizeFiles) restoreStderr() {
	if f.stderr != nil {
		os.Stderr = f.stderr
	}
}

var (
	// remoteBase matches all that kustomize may clone or download, and remoteFile what it downloads instead of reading a file.
	remoteBase = regexp.MustCompile(`(?i)^([^/]*[:@]|github\.com)`)
	remoteFile = regexp.MustCompile(`(?i)^([^=\n]*=)?https?:\S[^\n]*$`)
)

func (f *kustomizeFiles) check(k types.Kustomization, dir string) error {
	if len(k.HelmCharts)+len(k.HelmChartInflationGenerator) > 0 {
		return errors.New("runs the helm program")
	}
	if slices.ContainsFunc(slices.Concat(k.Resources, k.Bases, k.Components), remoteBase.MatchString) { //nolint:staticcheck // bases still work
		return errors.New("has a remote resource")
	}
	if slices.ContainsFunc(filesOf(k), remoteFile.MatchString) {
		return errors.New("downloads a file")
	}
	for _, entry := range slices.Concat(k.Generators, k.Transformers, k.Validators) {
		if err := f.checkPlugin(entry, dir); err != nil {
			return err
		}
	}
	return nil
}

// filesOf lists the other fields from which kustomize loads a file.
func filesOf(k types.Kustomization) []string {
	files := slices.Concat(k.Crds, k.Configurations, []string{k.OpenAPI["path"]})
	for _, patch := range slices.Concat(k.Patches, k.PatchesJson6902) { //nolint:staticcheck // the field still works
		files = append(files, patch.Path)
	}
	for _, patch := range k.PatchesStrategicMerge { //nolint:staticcheck // the field still works
		files = append(files, string(patch))
	}
	for _, replacement := range k.Replacements {
		files = append(files, replacement.Path)
	}
	for _, generator := range k.ConfigMapGenerator {
		files = slices.Concat(files, generator.FileSources, generator.EnvSources, []string{generator.EnvSource})
	}
	for _, generator := range k.SecretGenerator {
		files = slices.Concat(files, generator.FileSources, generator.EnvSources, []string{generator.EnvSource})
	}
	return files
}

// checkPlugin accepts the configuration of built-in plugins that name no URL, inline or in a file. It refuses a directory,
// whose build could produce any configuration.
func (f *kustomizeFiles) checkPlugin(entry, dir string) error {
	configuration := parse("", []byte(entry))
	if len(configuration.objects) == 0 {
		if remoteBase.MatchString(entry) || path.IsAbs(entry) {
			return errors.New("has a remote generator or transformer")
		}
		name, err := f.locate(path.Join(dir, entry))
		if err != nil {
			return errors.New("names a path outside the checkout")
		}
		data, err := f.view.read(name)
		if err != nil {
			return errors.New("has a generator or transformer that is not a file")
		}
		configuration = parse(name, data)
	}
	if configuration.err != nil || configuration.others {
		return errors.New("has a generator or transformer that cannot be read")
	}
	for _, plugin := range configuration.objects {
		if plugin.GetAPIVersion() != konfig.BuiltinPluginApiVersion || strings.HasPrefix(plugin.GetKind(), "Helm") {
			return errors.New("runs the plugin " + plugin.GetKind())
		}
		if hasURL(plugin.Object) {
			return errors.New("has a generator or transformer with a URL")
		}
	}
	return nil
}

func hasURL(value any) bool {
	switch value := value.(type) {
	case string:
		return remoteFile.MatchString(value)
	case []any:
		return slices.ContainsFunc(value, hasURL)
	case map[string]any:
		for _, field := range value {
			if hasURL(field) {
				return true
			}
		}
	}
	return false
}
