site_name: etcd-k8s-operator
site_description: A Kubernetes operator for etcd
site_url: https://etcd-k8s-operator.github.io/etcd-k8s-operator/
repo_url: https://github.com/etcd-k8s-operator/etcd-k8s-operator
edit_uri: edit/main/docs/
docs_dir: ../../docs
site_dir: ../../build/site
hooks: [source_links.py, rendering.py]
extra_css: [site.css]
extra_javascript: [search.js]

plugins:
  - search:
      separator: '[\s\-,:;!?=()\[\]"`/.]+'
      fields:
        title: {boost: 10}

theme:
  name: material
  logo: icon.svg
  favicon: icon.svg
  font: false
  palette:
    - media: "(prefers-color-scheme: light)"
      primary: white
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black
  features: [navigation.tabs, navigation.sections, navigation.footer, content.code.copy, content.action.edit, search.highlight]

markdown_extensions:
  - admonition
  - pymdownx.tasklist:
      custom_checkbox: true
  - toc:
      permalink: true
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format

validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn

nav:
  - User manual:
      - Get started: [README.md, quickstart.md, installation.md, production.md]
      - Run: [configuration.md, connecting.md, kamaji.md, patroni.md, operations.md, fleet.md, storage.md, tls.md, access-control.md, monitoring.md, gitops.md, kubectl-etcd.md]
      - Protect data: [backup.md, stores.md, restore.md, undo.md, undelete.md, migration.md]
      - Recipes: [recipes/staging-copy.md, recipes/password-change.md, recipes/restore-audit.md]
      - Fix problems: [troubleshooting.md, alerts.md, incidents.md, disaster-recovery.md]
      - Reference:
          - reference/api.md
          - reference/status.md
          - reference/metrics.md
          - reference/annotations.md
          - reference/guarantees.md
          - reference/members.md
          - reference/backups.md
          - reference/restores.md
          - reference/operations.md
          - reference/migration.md
          - reference/deployment.md
          - reference/permissions.md
          - reference/compatibility.md
          - Operator chart: https://github.com/etcd-k8s-operator/etcd-k8s-operator/tree/main/charts/etcd-operator
          - Cluster chart: https://github.com/etcd-k8s-operator/etcd-k8s-operator/tree/main/charts/etcd-cluster
      - Releases: [release-notes/v0.1.0.md, release-notes/upgrading.md, release-notes/earlier-builds.md]
  - For contributors:
      - Design:
          - architecture/README.md
          - architecture/rules.md
          - architecture/backup.md
          - architecture/formats.md
          - architecture/decisions.md
      - Develop:
          - Contributing: https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/main/CONTRIBUTING.md
          - development/testing.md
          - development/benchmarks.md
          - development/real-buckets.md
          - development/releases.md
