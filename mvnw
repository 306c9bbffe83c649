#!/bin/sh
# Runs Maven 3.9 on JDK 25, and downloads both if they are missing. Uses the mvn on PATH if it is 3.9
# or newer, and otherwise a copy below ~/.m2/wrapper, whose SHA-512 is checked. An older mvn fetches
# that copy with the user's settings. Failing that, curl fetches it from Maven Central or MVNW_REPOURL.
set -eu
version=3.9.11
sha512=bcfe4fe305c962ace56ac7b5fc7a08b87d5abd8b7e89027ab251069faebee516b0ded8961445d6d91ec1985dfe30f8153268843c89aa392733d1a3ec956c9978
root=$(cd "$(dirname "$0")" && pwd)
"$root/bin/install-jdk"
. "$root/scripts/java-settings"
# Maven's own libraries still use what the JDK now warns of.
MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}"
export MAVEN_OPTS

is_39() { "$1" --version 2>/dev/null | grep -q '^[^A-Za-z]*Apache Maven \(3\.9\|[4-9]\)'; }

# It runs outside the project, because an older Java refuses the options in .mvn/jvm.config.
fetch_with_older_maven() (
  cd "$scratch" && env -u JAVA_HOME -u MAVEN_OPTS "$mvn" -q -B org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact="org.apache.maven:apache-maven:$version:tar.gz:bin" -DoutputDirectory="$scratch" >&2
)

home=${MAVEN_USER_HOME:-${HOME:?}/.m2}/wrapper/apache-maven-$version
if [ ! -x "$home/bin/mvn" ]; then
  if mvn=$(command -v mvn) && is_39 "$mvn"; then
    exec "$mvn" "$@"
  fi
  scratch=$(mktemp -d)
  archive=$scratch/apache-maven-$version-bin.tar.gz
  trap 'rm -rf "$scratch"' EXIT INT TERM
  echo "mvnw: fetching Maven $version" >&2
  if [ -z "${mvn:-}" ] || ! fetch_with_older_maven; then
    repository=${MVNW_REPOURL:-https://repo.maven.apache.org/maven2}
    curl -fsSL -o "$archive" "$repository/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.tar.gz" || {
      echo "mvnw: cannot download Maven: install Maven 3.9, or set MVNW_REPOURL to a mirror of Maven Central" >&2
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
