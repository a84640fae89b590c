apiVersion: v2
name: web
description: An application with a cluster-scoped object and hooks, which the specs for undelete uninstall.
version: 1.0.0
