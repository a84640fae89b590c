apiVersion: v2
name: etcd
description: An etcd with the object names, hooks and authentication of Bitnami's chart, for tests of migrations.
version: 0.0.0
