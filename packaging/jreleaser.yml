# One platform's archive. packaging/build runs JReleaser in a folder with "tree", which it has built, and "sources", this repository.
project:
  name: sovereign-mesh
  description: A node for a network without authorities
  copyright: Sovereign Mesh
  license: Apache-2.0

assemble:
  archive:
    sovereign-mesh:
      active: ALWAYS
      exported: false
      formats: ['@FORMAT@']
      options:
        timestamp: '@TIME@'
        longFileMode: POSIX
      fileSets:
        - input: tree
        - input: sources/docs
          output: docs
        - input: sources/observability
          output: observability
        - input: sources/examples
          output: examples
          excludes: ['**/node_modules/**']
        - input: sources/packaging
          output: share
          includes: [Caddyfile, nginx-web.conf]
        # The manual links to these files.
        - input: sources/packaging
          output: packaging
          includes: [Caddyfile, '*.conf']
