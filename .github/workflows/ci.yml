name: CI

on:
  push:
    branches: [main]
  pull_request:
  # These two run everything, with a job for each stage.
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  ci:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '["landing"]'
          || '["lint", "unit", "processes", "api", "pekko", "install", "stories", "tutorial", "benches"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # .ci/tools installs Debian's packages. The tests of a cut network create network namespaces.
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/old-examples takes the examples of the last release from the history
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
      - run: |
          export HOME=/root
          git config --global --add safe.directory '*'
          bash .ci/run ${{ matrix.stage != 'landing' && format('all tools {0}', matrix.stage) || '' }}
