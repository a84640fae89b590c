package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	goruntime "runtime"
	"runtime/debug"
	"strings"
	"time"
	_ "time/tzdata"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/spf13/cobra"
	"go.uber.org/zap/zapcore"
	"k8s.io/apimachinery/pkg/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/manager"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// The leader rides out an API server that is unavailable for more than a minute. The first two values are the ones that OpenShift recommends for operators.
// The short retry period lets a standby replica take over soon after the leader has released the Lease.
const (
	leaseDuration = 137 * time.Second
	renewDeadline = 107 * time.Second
	retryPeriod   = 2 * time.Second
)

// managerFlags are the settings of the manager.
type managerFlags struct {
	namespaces    []string
	leaderElect   bool
	metrics       string
	probes        string
	profiles      string
	logLevel      string
	logFormat     string
	clusterDomain string
	ownNamespace  string
	ownLabels     string
	agentImage    string
	imageRegistry string
	webhook       webhookFlags
	concurrency   int
	maxRollouts   uint16
	maxBackups    uint16
	qps           float32
	burst         int
}

func managerCommand() *cobra.Command { return (&managerFlags{}).command() }

func (f *managerFlags) command() *cobra.Command {
	command := &cobra.Command{
		Use:   "manager",
		Short: "Run the controllers",
		Args:  cobra.NoArgs,
		RunE:  func(command *cobra.Command, _ []string) error { return f.run(command.Context()) },
	}
	flags := command.Flags()
	flags.StringSliceVar(&f.namespaces, "namespaces", nil, "namespaces to watch; empty means all")
	flags.BoolVar(&f.leaderElect, "leader-elect", true, "enable leader election, so that only one replica is active")
	flags.StringVar(&f.metrics, "metrics-bind-address", ":8080", "address that serves /metrics; 0 disables it")
	flags.StringVar(&f.probes, "health-probe-bind-address", ":8081", "address that serves /healthz and /readyz")
	flags.StringVar(&f.profiles, "pprof-bind-address", "0", "address that serves Go CPU and memory profiles, such as localhost:8082; 0 disables it")
	flags.StringVar(&f.logLevel, "log-level", "info", "debug, info, warn or error")
	flags.StringVar(&f.logFormat, "log-format", "json", "json or console")
	flags.StringVar(&f.clusterDomain, "cluster-domain", "", "DNS domain of the Kubernetes cluster; detected from /etc/resolv.conf if empty, falling back to cluster.local")
	flags.StringVar(&f.ownNamespace, "operator-namespace", os.Getenv("POD_NAMESPACE"), "namespace of the operator's pods, which the clusters' NetworkPolicies allow; empty if it runs outside a pod")
	flags.StringVar(&f.ownLabels, "operator-labels", "", "labels of the operator's pods, as key=value,...; empty means all pods in its namespace")
	flags.StringVar(&f.agentImage, "agent-image", "", "image that contains etcd-agent, usually the operator's own; required for backups and restores")
	flags.StringVar(&f.imageRegistry, "image-registry", "", "registry of the etcd images for EtcdClusters without spec.repository; empty means gcr.io")
	f.webhook.add(flags)
	flags.IntVar(&f.concurrency, "concurrent-reconciles", 8, "number of EtcdClusters that are reconciled in parallel")
	flags.Uint16Var(&f.maxRollouts, "max-concurrent-rollouts", 0, "number of EtcdClusters that may roll out a change at the same time; 0 means no limit")
	flags.Uint16Var(&f.maxBackups, "max-concurrent-backups", 0, "number of EtcdBackups that may run at the same time; 0 means no limit")
	flags.Float32Var(&f.qps, "kube-api-qps", 400, "requests per second to the API server")
	flags.IntVar(&f.burst, "kube-api-burst", 800, "requests to the API server in a burst")
	return command
}

// run starts the manager and blocks until the context is done.
func (f *managerFlags) run(ctx context.Context) error {
	if err := f.setLogger(); err != nil {
		return err
	}
	// A fifth of the container's limit is left for the binary and the kernel. An explicit GOMEMLIMIT takes precedence.
	if _, err := memlimit.Set(memlimit.WithRatio(0.8)); err != nil {
		ctrl.Log.Info("GOMEMLIMIT is not set, because the container's memory limit is unknown", "cause", err.Error())
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(50) // Most of the heap is the cache, and Go's default would allow as much garbage again.
	}
	if f.profiles == "0" {
		goruntime.MemProfileRate = 0 // What Go notes for profiles takes some megabytes.
	}
	operator, err := f.operator()
	if err != nil {
		return err
	}
	webhooks, keeper, err := f.webhook.server(f.ownNamespace)
	if err != nil {
		return err
	}
	config, err := kubernetes()
	if err != nil {
		return err
	}
	config.QPS, config.Burst = f.qps, f.burst
	config.UserAgent = "etcd-operator/" + version
	grace := 20 * time.Second
	mgr, err := newManager(config, ctrl.Options{
		Scheme:                        kinds.Scheme(),
		Cache:                         manager.CacheOptions(f.namespaces),
		Metrics:                       metricsserver.Options{BindAddress: f.metrics},
		HealthProbeBindAddress:        f.probes,
		PprofBindAddress:              f.profiles,
		WebhookServer:                 webhooks,
		LeaderElection:                f.leaderElect,
		LeaderElectionID:              "etcd-operator.etcd.etcd.io",
		LeaderElectionNamespace:       f.ownNamespace,
		LeaderElectionReleaseOnCancel: true,
		LeaseDuration:                 new(leaseDuration),
		RenewDeadline:                 new(renewDeadline),
		RetryPeriod:                   new(retryPeriod),
		GracefulShutdownTimeout:       &grace,
	})
	if err != nil {
		return fmt.Errorf("starting the manager: %w", err)
	}
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return err
	}
	if err := mgr.AddReadyzCheck("ping", healthz.Ping); err != nil {
		return err
	}
	options := manager.Options{
		Domain: f.domain(), Operator: operator, Agents: jobs.Agents{Image: f.agentImage, Version: version, Registry: f.imageRegistry}, Concurrency: f.concurrency,
		Namespaces: f.namespaces, MaxRollouts: int(f.maxRollouts), MaxBackups: int(f.maxBackups),
	}
	if options.OpenShift, err = kube.IsOpenShift(mgr.GetRESTMapper()); err != nil {
		return err
	}
	if err := manager.Add(mgr, options); err != nil {
		return err
	}
	if webhooks != nil {
		if err := f.webhook.addTo(mgr, keeper, &kube.Reader{Domain: options.Domain, Operator: operator, Now: time.Now}); err != nil {
			return err
		}
	}
	ctrl.Log.Info("starting", "version", version, "clusterDomain", options.Domain, "namespaces", f.namespaces)
	return mgr.Start(ctx)
}

func (f *managerFlags) setLogger() error {
	var level zapcore.Level
	if err := level.UnmarshalText([]byte(f.logLevel)); err != nil {
		return fmt.Errorf("--log-level=%q is invalid: use debug, info, warn or error", f.logLevel)
	}
	options := []zap.Opts{zap.Level(level), zap.UseDevMode(false)}
	switch f.logFormat {
	case "json":
		options = append(options, zap.JSONEncoder(readableTime))
	case "console":
		options = append(options, zap.ConsoleEncoder(readableTime))
	default:
		return fmt.Errorf("--log-format=%q is invalid: use json or console", f.logFormat)
	}
	ctrl.SetLogger(zap.New(options...))
	return nil
}

func readableTime(config *zapcore.EncoderConfig) { config.EncodeTime = zapcore.RFC3339NanoTimeEncoder }

// operator are the operator's own pods.
func (f *managerFlags) operator() (resources.Operator, error) {
	own, err := labels.ConvertSelectorToLabelsMap(f.ownLabels)
	if err != nil {
		return resources.Operator{}, fmt.Errorf("--operator-labels=%q is invalid: use key=value,key=value: %w", f.ownLabels, err)
	}
	if len(own) > 0 && f.ownNamespace == "" {
		return resources.Operator{}, fmt.Errorf("--operator-labels=%q requires a namespace: set --operator-namespace or POD_NAMESPACE", f.ownLabels)
	}
	return resources.Operator{Namespace: f.ownNamespace, Labels: own, Registry: f.imageRegistry, Image: f.agentImage}, nil
}

func (f *managerFlags) domain() string {
	if f.clusterDomain != "" {
		return f.clusterDomain
	}
	file, err := os.Open("/etc/resolv.conf")
	if err != nil {
		return defaultDomain
	}
	defer func() { _ = file.Close() }()
	return domainOf(bufio.NewScanner(file))
}

const defaultDomain = "cluster.local"

// domainOf finds the DNS domain of the Kubernetes cluster: the kubelet gives every pod the search path
// "<namespace>.svc.<domain> svc.<domain> <domain>"
// (https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/).
func domainOf(resolvConf *bufio.Scanner) string {
	for resolvConf.Scan() {
		fields := strings.Fields(resolvConf.Text())
		if len(fields) == 0 || fields[0] != "search" {
			continue
		}
		// The node's own entries follow, and may name another cluster. In a namespace called svc, the first entry also starts with "svc.".
		for i := 2; i < len(fields); i++ {
			if domain, ok := strings.CutPrefix(fields[i], "svc."); ok && strings.HasSuffix(fields[i-1], "."+fields[i]) {
				return strings.TrimSuffix(domain, ".")
			}
		}
	}
	return defaultDomain
}
