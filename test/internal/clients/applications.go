package clients

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// The applications.
const (
	APIServer = "kube-apiserver"
	Patroni   = "Patroni"
	Vault     = "Vault"
	Traefik   = "Traefik"
)

const writePause = 200 * time.Millisecond

// StartApplications starts one of each application.
func (t Target) StartApplications() []*Connection {
	t.T.Helper()
	all := []*Connection{t.startAPIServer(), t.startPatroni(), t.startVault(), t.startTraefik()}
	t.WaitWorking(all)
	return all
}

// keepWriting records the results of writing a new value until the test ends.
func (t Target) keepWriting(c *Connection, write func(ctx context.Context, value string) error) *Connection {
	t.every(writePause, func(ctx context.Context) {
		began := time.Now()
		if err := write(ctx, strconv.FormatInt(began.UnixMilli(), 10)); err != nil {
			c.record(&c.failures, sample{text: err.Error()})
		} else {
			c.record(&c.writes, sample{took: time.Since(began)})
		}
	})
	return c
}

// call sends a request to an application's API, and returns the body of a successful response.
func call(ctx context.Context, method, url, token, body string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	if token != "" {
		request.Header.Set("X-Vault-Token", token)
	}
	response, err := live.HostHTTP.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s: %s", response.Status, strings.Join(strings.Fields(string(content)), " "))
	}
	return content, err
}

func (t Target) startAPIServer() *Connection {
	config := *t.StartControlPlane(t.Name).Config
	config.Timeout = 0
	configMaps, c := kubernetes.NewForConfigOrDie(&config).CoreV1().ConfigMaps("default"), &Connection{Client: APIServer}
	name := metav1.ObjectMeta{Name: "probe"}
	t.Eventually("creating a ConfigMap", time.Minute, func(ctx context.Context) error {
		_, err := configMaps.Create(ctx, &corev1.ConfigMap{ObjectMeta: name}, metav1.CreateOptions{})
		return err
	})
	t.every(writePause, func(ctx context.Context) {
		events, err := configMaps.Watch(ctx, metav1.ListOptions{})
		if err != nil {
			return
		}
		for event := range events.ResultChan() {
			if event.Type == watch.Modified {
				c.record(&c.watches, sample{})
			}
		}
	})
	return t.keepWriting(c, func(ctx context.Context, value string) error {
		_, err := configMaps.Update(ctx, &corev1.ConfigMap{ObjectMeta: name, Data: map[string]string{"value": value}}, metav1.UpdateOptions{})
		return err
	})
}

// startPatroni writes through Patroni's dynamic configuration. Its lease has its default of 30 s.
func (t Target) startPatroni() *Connection {
	config := t.example("Configure Patroni", "yaml", "/etc/etcd-tls")
	withoutLogin := regexp.MustCompile(`(?m)^ +(username|password):.*\n`).ReplaceAllString(config, "")
	patroni := t.StartPatroni(withoutLogin, t.Name+"-client-tls")
	t.mount(patroni.Dir())
	patroni.WaitPrimary(2 * time.Minute)
	return t.keepWriting(&Connection{Client: Patroni, leasePrefix: "/service/pg/leader"}, func(ctx context.Context, value string) error {
		_, err := call(ctx, http.MethodPatch, "http://127.0.0.1:28008/config", "", `{"probe": `+value+`}`)
		return err
	})
}

const vaultServer = `
disable_mlock = true
api_addr = "http://%[1]s"
listener "tcp" {
  address = "%[1]s"
  tls_disable = true
}`

// startVault starts an active server and a standby. Both hold a lease for the lock, and a standby forwards requests.
func (t Target) startVault() *Connection {
	put := func(url, token, body string) (response []byte) {
		t.Eventually("Vault accepts "+url, time.Minute, func(ctx context.Context) (err error) {
			response, err = call(ctx, http.MethodPut, url, token, body)
			return err
		})
		return response
	}
	var secrets struct {
		Keys  []string `json:"keys"`
		Token string   `json:"root_token"`
	}
	const first = "127.0.0.1:28200"
	for _, address := range []string{first, "127.0.0.1:28210"} {
		dir := t.mount(t.T.TempDir())
		t.must(os.WriteFile(filepath.Join(dir, "vault.hcl"), fmt.Appendf([]byte(t.example(Vault, "hcl", dir)), vaultServer, address), 0o600))
		t.start(Vault, command(dir, "env", "CHECKPOINT_DISABLE=1", t.inCheckout("build/clients/bin/vault"), "server", "-config=vault.hcl"))
		if address == first {
			t.must(json.Unmarshal(put("http://"+first+"/v1/sys/init", "", `{"secret_shares": 1, "secret_threshold": 1}`), &secrets))
		}
		put("http://"+address+"/v1/sys/unseal", "", `{"key": "`+secrets.Keys[0]+`"}`)
	}
	put("http://"+first+"/v1/sys/mounts/probe", secrets.Token, `{"type": "kv"}`)
	return t.keepWriting(&Connection{Client: Vault, leasePrefix: "/vault/core/lock"}, func(ctx context.Context, value string) error {
		_, err := call(ctx, http.MethodPut, "http://"+first+"/v1/probe/key", secrets.Token, `{"value": `+value+`}`)
		return err
	})
}

// traefikServer continues the providers of the example. The default throttle would hide every delay below 2 s.
const traefikServer = `  providersThrottleDuration: 10ms
global: {checkNewVersion: false, sendAnonymousUsage: false}
api: {insecure: true}
entryPoints: {traefik: {address: "127.0.0.1:28080"}}
`

// startTraefik changes a middleware in etcd, and records a watch event when Traefik has a new version. Traefik only reads.
func (t Target) startTraefik() *Connection {
	t.keepWriting(&Connection{}, func(ctx context.Context, value string) error {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		_, err := t.Etcd.Put(ctx, "traefik/http/middlewares/probe/addPrefix/prefix", "/"+value)
		return err
	})
	dir, c, last := t.mount(t.T.TempDir()), &Connection{Client: Traefik}, ""
	t.must(os.WriteFile(filepath.Join(dir, "traefik.yml"), []byte(t.example(Traefik, "yaml", dir)+traefikServer), 0o600))
	t.start(Traefik, command(dir, t.inCheckout("build/clients/bin/traefik"), "--configFile=traefik.yml"))
	t.every(writePause/2, func(ctx context.Context) {
		if current, err := call(ctx, http.MethodGet, "http://127.0.0.1:28080/api/http/middlewares/probe@etcd", "", ""); err != nil {
			c.record(&c.failures, sample{text: err.Error()})
		} else if string(current) != last {
			last = string(current)
			c.record(&c.watches, sample{})
		}
	})
	return c
}
