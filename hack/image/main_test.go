package main

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
)

// TestLoginCommand_StoresTheLoginThatThePushReads runs the advised command with Helm. A proxy on loopback answers for every registry.
func TestLoginCommand_StoresTheLoginThatThePushReads(t *testing.T) {
	helm, err := filepath.Abs("../../build/bin/helm")
	if err != nil {
		t.Fatal(err)
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer proxy.Close()
	home := t.TempDir() // Docker's library reads HOME only once.
	t.Setenv("HOME", home)
	for _, test := range []struct{ image, dockerConfig string }{
		{image: "docker.io/team/operator:dev"},
		{image: "team/operator:dev"},
		{image: "index.docker.io/team/operator:dev"},
		{image: "registry-1.docker.io/team/operator:dev"},
		{image: "registry.example.com:5000/operator:dev"},
		{image: "registry.example.com/operator:dev", dockerConfig: "another directory"},
	} {
		t.Run(test.image, func(t *testing.T) {
			if err := os.RemoveAll(filepath.Join(home, ".docker")); err != nil {
				t.Fatal(err)
			}
			t.Setenv("DOCKER_CONFIG", "")
			if test.dockerConfig != "" {
				t.Setenv("DOCKER_CONFIG", filepath.Join(home, test.dockerConfig))
			}
			tag, err := parseTag(test.image)
			if err != nil {
				t.Fatal(err)
			}
			login := exec.CommandContext(t.Context(), "/bin/sh", "-c", loginCommand(tag)+" --plain-http --username user --password secret")
			// The PATH has no credential helper, which would write to the user's keychain.
			login.Env = []string{
				"PATH=" + filepath.Dir(helm), "HOME=" + home, "DOCKER_CONFIG=" + os.Getenv("DOCKER_CONFIG"),
				"HTTP_PROXY=" + proxy.URL, "HTTPS_PROXY=" + proxy.URL,
			}
			if output, err := login.CombinedOutput(); err != nil {
				t.Fatalf("%s: %v: %s", login, err, output)
			}
			found, err := authn.DefaultKeychain.Resolve(tag.Context())
			if err != nil {
				t.Fatal(err)
			}
			if credentials, err := found.Authorization(); err != nil || credentials.Password != "secret" {
				t.Errorf("after %q, the push uses %+v (%v)", loginCommand(tag), credentials, err)
			}
		})
	}
}
