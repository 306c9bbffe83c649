#!/bin/sh
# Runs Maven 3.10 on JDK 25, and downloads both if they are missing. Uses the mvn on PATH if it is 3.10
# or newer, and otherwise a copy below ~/.m2/wrapper, whose SHA-512 is checked. An older mvn fetches
# that copy with the user's settings. Failing that, curl fetches it from Maven Central or MVNW_REPOURL.
set -eu
version=3.10.3
sha512=7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
root=$(cd "$(dirname "$0")" && pwd)
"$root/bin/install-jdk"
. "$root/scripts/run/java-settings"
# Maven's own libraries still use what the JDK now warns of.
MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}"
export MAVEN_OPTS

is_recent() { "$1" --version 2>/dev/null | grep -q '^[^A-Za-z]*Apache Maven \(3\.[1-9][0-9]\|[4-9]\)'; }

# It runs outside the project, because an older Java refuses the options in .mvn/jvm.config.
fetch_with_older_maven() (
  cd "$scratch" && env -u JAVA_HOME -u MAVEN_OPTS "$mvn" -q -B org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact="org.apache.maven:apache-maven:$version:tar.gz:bin" -DoutputDirectory="$scratch" >&2
)

home=${MAVEN_USER_HOME:-${HOME:?}/.m2}/wrapper/apache-maven-$version
if [ ! -x "$home/bin/mvn" ]; then
  if mvn=$(command -v mvn) && is_recent "$mvn"; then
    exec "$mvn" "$@"
  fi
  scratch=$(mktemp -d)
  archive=$scratch/apache-maven-$version-bin.tar.gz
  trap 'rm -rf "$scratch"' EXIT INT TERM
  echo "mvnw: fetching Maven $version" >&2
  if [ -z "${mvn:-}" ] || ! fetch_with_older_maven; then
    repository=${MVNW_REPOURL:-https://repo.maven.apache.org/maven2}
    curl -fsSL -o "$archive" "$repository/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.tar.gz" || {
      echo "mvnw: cannot download Maven: install Maven 3.10, or set MVNW_REPOURL to a mirror of Maven Central" >&2
      exit 1
    }
  fi
  if command -v sha512sum >/dev/null; then sum=$(sha512sum <"$archive"); else sum=$(shasum -a 512 <"$archive"); fi
  if [ "${sum%% *}" != "$sha512" ]; then
    echo "mvnw: the fetched Maven $version has SHA-512 ${sum%% *}, expected $sha512" >&2
    exit 1
  fi
  tar -xzf "$archive" -C "$scratch"
  mkdir -p "$(dirname "$home")"
  mv "$scratch/apache-maven-$version" "$home" 2>/dev/null || [ -x "$home/bin/mvn" ]
  rm -rf "$scratch"
  trap - EXIT INT TERM
fi
exec "$home/bin/mvn" "$@"
