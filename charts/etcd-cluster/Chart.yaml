apiVersion: v2
name: etcd-cluster
description: An etcd cluster that the etcd operator manages, with the common values and the Service name of Bitnami's etcd chart
type: application
version: 0.1.0
kubeVersion: ">=1.31.0-0"
icon: https://raw.githubusercontent.com/etcd-k8s-operator/etcd-k8s-operator/main/docs/icon.svg
home: https://github.com/etcd-k8s-operator/etcd-k8s-operator
sources:
  - https://github.com/etcd-k8s-operator/etcd-k8s-operator
keywords:
  - etcd
  - database
  - key-value store
maintainers:
  - name: The etcd-k8s-operator authors
    url: https://github.com/etcd-k8s-operator/etcd-k8s-operator
annotations:
  artifacthub.io/license: Apache-2.0
