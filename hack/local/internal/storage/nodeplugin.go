//go:build linux

package storage

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"sync"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/klog/v2"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

// nodePlugin is the CSI node service of one driver on one node. It bind-mounts a volume's directory for a pod.
type nodePlugin struct {
	csi.UnimplementedNodeServer
	registration.UnimplementedRegistrationServer

	client                kubernetes.Interface
	driver, node, kubelet string
	volumes               *folders

	mutex sync.Mutex
	// expandableUpTo has, by target path, the size that the disk had when it was mounted. Only for volumes with expandRemounted.
	expandableUpTo map[string]int64
}

// serveNodePlugins registers both drivers with each kubelet. kubelets has the kubelets' root directories by node name.
func serveNodePlugins(ctx context.Context, client kubernetes.Interface, volumes *folders, kubelets map[string]string) error {
	for node, kubelet := range kubelets {
		for _, driver := range []string{localDriver, diskDriver} {
			plugin := &nodePlugin{client: client, driver: driver, node: node, kubelet: kubelet, volumes: volumes, expandableUpTo: map[string]int64{}}
			if err := plugin.serve(ctx); err != nil {
				return fmt.Errorf("serving driver %s on %s: %w", driver, node, err)
			}
		}
	}
	return nil
}

// serve listens in the directory where the kubelet discovers plugins.
func (p *nodePlugin) serve(ctx context.Context) error {
	socket := filepath.Join(p.kubelet, "plugins_registry", p.driver)
	if err := errors.Join(os.MkdirAll(filepath.Dir(socket), 0o750), os.RemoveAll(socket)); err != nil {
		return err
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "unix", socket)
	if err != nil {
		return err
	}
	server := grpc.NewServer()
	csi.RegisterNodeServer(server, p)
	registration.RegisterRegistrationServer(server, p)
	context.AfterFunc(ctx, server.Stop)
	go func() {
		if err := server.Serve(listener); err != nil {
			klog.FromContext(ctx).Error(err, "CSI node plugin stopped", "socket", socket)
		}
	}()
	return nil
}

// GetInfo implements the kubelet's plugin registration.
func (p *nodePlugin) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: p.driver, SupportedVersions: []string{"1.0.0"}}, nil
}

// NotifyRegistrationStatus implements the kubelet's plugin registration. The kubelet logs and retries failures.
func (p *nodePlugin) NotifyRegistrationStatus(context.Context, *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	return &registration.RegistrationStatusResponse{}, nil
}

// NodeGetInfo implements CSI. The kubelet copies the topology to the labels of its Node.
func (p *nodePlugin) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	info := &csi.NodeGetInfoResponse{NodeId: p.node}
	if p.driver == localDriver {
		info.AccessibleTopology = &csi.Topology{Segments: map[string]string{nodeTopologyKey: nodeID(p.node)}}
	}
	return info, nil
}

// NodeGetCapabilities implements CSI.
func (p *nodePlugin) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	expand := &csi.NodeServiceCapability_Rpc{Rpc: &csi.NodeServiceCapability_RPC{Type: csi.NodeServiceCapability_RPC_EXPAND_VOLUME}}
	return &csi.NodeGetCapabilitiesResponse{Capabilities: []*csi.NodeServiceCapability{{Type: expand}}}, nil
}

// NodePublishVolume implements CSI.
func (p *nodePlugin) NodePublishVolume(ctx context.Context, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	source, target, attributes := request.GetVolumeId(), request.GetTargetPath(), request.GetVolumeContext()
	if err := p.volumes.checkDirectory(source); err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	if sameDirectory(source, target) {
		return &csi.NodePublishVolumeResponse{}, nil
	}
	if other := p.mountOf(source); other != "" && attributes[parameterSingleMount] == "true" {
		return nil, status.Errorf(codes.Internal, "device already mounted at [%s]", other)
	}
	if attributes[parameterExpansion] == expandRemounted {
		volume, err := p.client.CoreV1().PersistentVolumes().Get(ctx, filepath.Base(source), metav1.GetOptions{})
		if err != nil {
			return nil, status.Error(codes.Unavailable, err.Error())
		}
		p.expandableUpTo[target] = volume.Spec.Capacity.Storage().Value()
	}
	if err := bindMount(source, target, request.GetReadonly()); err != nil {
		return nil, status.Errorf(codes.Internal, "mounting %s: %v", source, err)
	}
	return &csi.NodePublishVolumeResponse{}, nil
}

// mountOf returns a path at which a pod on this node has a volume mounted, if there is one.
func (p *nodePlugin) mountOf(source string) string {
	targets, _ := filepath.Glob(filepath.Join(p.kubelet, "pods", "*", "volumes", "kubernetes.io~csi", "*", "mount")) // The pattern is valid.
	for _, target := range targets {
		if sameDirectory(source, target) {
			return target
		}
	}
	return ""
}

// NodeUnpublishVolume implements CSI.
func (p *nodePlugin) NodeUnpublishVolume(_ context.Context, request *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	target := request.GetTargetPath()
	if err := unix.Unmount(target, 0); err != nil && !errors.Is(err, unix.EINVAL) && !errors.Is(err, unix.ENOENT) {
		return nil, status.Errorf(codes.Internal, "unmounting %s: %v", target, err)
	}
	if err := os.Remove(target); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, status.Error(codes.Internal, err.Error())
	}
	delete(p.expandableUpTo, target)
	return &csi.NodeUnpublishVolumeResponse{}, nil
}

// NodeExpandVolume implements CSI.
func (p *nodePlugin) NodeExpandVolume(ctx context.Context, request *csi.NodeExpandVolumeRequest) (*csi.NodeExpandVolumeResponse, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	size := request.GetCapacityRange().GetRequiredBytes()
	if limit, limited := p.expandableUpTo[request.GetVolumePath()]; limited && size > limit {
		return nil, status.Error(codes.FailedPrecondition, "the file system cannot be resized while it is in use")
	}
	return &csi.NodeExpandVolumeResponse{CapacityBytes: size}, p.volumes.expand(ctx, request.GetVolumeId(), size)
}

func bindMount(source, target string, readOnly bool) error {
	if err := os.MkdirAll(target, 0o750); err != nil {
		return err
	}
	if err := unix.Mount(source, target, "", unix.MS_BIND, ""); err != nil || !readOnly {
		return err
	}
	return unix.Mount("", target, "", unix.MS_BIND|unix.MS_REMOUNT|unix.MS_RDONLY, "")
}

func sameDirectory(a, b string) bool {
	first, errFirst := os.Stat(a)
	second, errSecond := os.Stat(b)
	return errFirst == nil && errSecond == nil && os.SameFile(first, second)
}
