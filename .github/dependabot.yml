# One pull request for each ecosystem and month.
version: 2
updates:
  # The root POM reaches release/bom and release/parent as modules. They must change in one pull request, because PomsTest
  # fails when users would get other versions than the tests.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      libraries:
        patterns: ["*"]
      vulnerable-libraries:
        applies-to: security-updates
        patterns: ["*"]
    ignore:
      - dependency-name: "io.doudou*"

  - package-ecosystem: npm
    directories:
      - /dev/eslint
      - /dev/mcp-clients
      - /dev/oidc-provider
      - /dev/express-node
      - /verification/interop/nestjs
    schedule:
      interval: monthly
    groups:
      npm:
        patterns: ["*"]

  # The other Go modules are left out: they pin the releases of go-doudou and go-micro that tests must stay compatible with, or
  # that benchmarks name.
  - package-ecosystem: gomod
    directories:
      - /dev/consul
      - /dev/h2spec
      - /plugins/pubsub/src/test/go
      - /plugins/nsq/src/test/go
      - /verification/interop/src/test/go/grpc
      - /verification/interop/src/test/go/grpcurl
    schedule:
      interval: monthly
    groups:
      go:
        patterns: ["*"]

  - package-ecosystem: pip
    directories:
      - /dev/mcp-clients
      - /dev/site.d
      - /verification/interop/fastapi
    schedule:
      interval: monthly
    groups:
      python:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
