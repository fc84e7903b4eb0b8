package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"

	monitoring "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	apps "k8s.io/api/apps/v1"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	policy "k8s.io/api/policy/v1"
	rbac "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// The API groups that the chart uses. An object of another group is an error until that group is listed here.
var groups = runtime.NewSchemeBuilder(
	apps.AddToScheme, batch.AddToScheme, core.AddToScheme, monitoring.AddToScheme,
	networking.AddToScheme, policy.AddToScheme, rbac.AddToScheme,
)

// checkObjects returns the objects of a YAML file.
func checkObjects(path string) (any, error) {
	if path == "-" {
		return decodeObjects(os.Stdin)
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return decodeObjects(file)
}

// decodeObjects reads manifests as an API server with strict validation does.
func decodeObjects(manifests io.Reader) ([]runtime.Object, error) {
	scheme := runtime.NewScheme()
	if err := groups.AddToScheme(scheme); err != nil {
		return nil, err
	}
	decoder := serializer.NewCodecFactory(scheme, serializer.EnableStrict).UniversalDeserializer()
	documents := yaml.NewYAMLReader(bufio.NewReader(manifests))
	objects := []runtime.Object{}
	var problems []error
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return objects, errors.Join(problems...)
		}
		if err != nil {
			return nil, err
		}
		content, err := yaml.ToJSON(document)
		if err != nil {
			return nil, err
		}
		if string(content) == "null" {
			continue
		}
		object, _, err := decoder.Decode(document, nil, nil)
		if err != nil {
			problems = append(problems, fmt.Errorf("%w in\n%s", err, document))
			continue
		}
		objects = append(objects, object)
	}
}
