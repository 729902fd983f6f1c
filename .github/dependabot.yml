# One pull request a week for each group.
# In src/test/interoperability/js, stack2 and demos are left out: they stand for other people's programs, in fixed old
# versions.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /src/test/embedding/example]
    schedule: { interval: weekly }
    groups:
      java: { patterns: ["*"] }
    ignore:
      - dependency-name: "dev.parley:*"
      - dependency-name: "org.example:*"

  - package-ecosystem: npm
    directories: [/src/main/web]
    schedule: { interval: weekly }
    groups:
      page: { patterns: ["*"] }
    ignore:
      # The types are those of the oldest Node.js that builds Parley.
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }

  - package-ecosystem: npm
    directories: [/src/test/interoperability/js/api, /src/test/interoperability/js/direct, /src/test/web/browser]
    schedule: { interval: weekly }
    groups:
      test-tools: { patterns: ["*"] }
    ignore:
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }
      # openapi-typescript needs TypeScript 5.
      - { dependency-name: "typescript", update-types: ["version-update:semver-major"] }

  - package-ecosystem: npm
    directories: [/src/test/interoperability/js/stack3]
    schedule: { interval: weekly }
    groups:
      js-libp2p: { patterns: ["*"] }
    ignore:
      # These tests are about js-libp2p 3.
      - { dependency-name: "*", update-types: ["version-update:semver-major"] }

  - package-ecosystem: gomod
    directories: [/src/test/interoperability/go]
    schedule: { interval: weekly }
    groups:
      go: { patterns: ["*"] }

  - package-ecosystem: cargo
    directories: [/src/test/interoperability/rust]
    schedule: { interval: weekly }
    groups:
      rust: { patterns: ["*"] }

  - package-ecosystem: pip
    directories: [/src/test/interoperability/bots, /src/test/guides]
    schedule: { interval: weekly }
    groups:
      python: { patterns: ["*"] }

  - package-ecosystem: docker
    directories: [/conf]
    schedule: { interval: weekly }
    groups:
      image: { patterns: ["*"] }

  - package-ecosystem: docker-compose
    directories: [/conf]
    schedule: { interval: weekly }
    groups:
      compose: { patterns: ["*"] }

  - package-ecosystem: github-actions
    directories: [/]
    schedule: { interval: weekly }
    groups:
      actions: { patterns: ["*"] }
