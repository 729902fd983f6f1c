# A pull request and a release run the gate and all parts of .ci/all. A push to a branch runs the gate and the analysis.
name: Test

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  verify:
    name: Gate as ${{ matrix.user }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        user: [root, runner]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # Some tests need root, and others fail only without it.
      - if: matrix.user == 'root'
        run: sudo env CI=true JAVA_HOME="$JAVA_HOME" PATH="$PATH" .ci/run
      - if: matrix.user != 'root'
        run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-reports-${{ matrix.user }}
          path: target/*-reports
          retention-days: 14

  all:
    if: github.event_name != 'push' || github.ref_type != 'branch'
    uses: ./.github/workflows/all.yml

  # For the other events, this is a part of the job "all".
  analysis:
    name: Error Prone and NullAway
    if: github.event_name == 'push' && github.ref_type == 'branch'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/all analysis
