version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # V8 runs strangers' programs, so its updates do not wait for the others.
      v8:
        patterns: ['com.caoccao.javet:*']
      libraries:
        update-types: [minor, patch]
        # The page's libraries have their versions in its paths, which need an edit by hand.
        exclude-patterns: ['com.caoccao.javet:*', 'org.webjars.npm:*']
  - package-ecosystem: npm
    directories:
      - /examples/ecash-wallet
      - /apps/sharing/reader
      - /libs/proof/src/test/resources/snarkjs
      - /tests/src/test/resources/vite-app
    schedule:
      interval: monthly
  - package-ecosystem: docker-compose
    directories: [/, /examples/fleet]
    schedule:
      interval: monthly
    ignore:
      - dependency-name: 'sovereign-mesh/*'
      # docker-compose.yml says why Grafana 13 does not work there.
      - dependency-name: grafana/grafana
        update-types: ['version-update:semver-major']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
