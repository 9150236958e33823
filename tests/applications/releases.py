"""The last release of each series of Apache ZooKeeper, and a way to run the suites in tests/interop with it."""
import os
import pathlib
import subprocess
import sys

import maven

INTEROP = pathlib.Path(__file__).resolve().parent.parent / "interop"
RELEASES = {"3.4": "3.4.14", "3.5": "3.5.10", "3.6": "3.6.4", "3.7": "3.7.2", "3.8": "3.8.8", "3.9": "3.9.7"}
NEWEST = RELEASES["3.9"]

# Apache's distribution includes these libraries, but its POM does not pass them on.
PROVIDED = ("io.dropwizard.metrics:metrics-core:4.1.12.1", "org.xerial.snappy:snappy-java:1.1.10.5", "commons-cli:commons-cli:1.5.0",
            "org.eclipse.jetty:jetty-servlet:9.4.58.v20250814", "com.fasterxml.jackson.core:jackson-databind:2.15.2")
SIMPLE_LOGGER = "org.slf4j:slf4j-simple:2.0.13"
LOG4J = "org.slf4j:slf4j-reload4j:1.7.36"
LOGBACK = "ch.qos.logback:logback-classic:1.3.15"


def class_path(release, logger=SIMPLE_LOGGER):
    """Returns the class path of a release, with `logger` instead of any logger that its POM names."""
    jars = maven.artifacts(f"org.apache.zookeeper:zookeeper:{release}", *PROVIDED).split(":")
    others = [jar for jar in jars if not pathlib.Path(jar).name.startswith(("slf4j-", "logback-"))]
    return ":".join([maven.artifacts(logger), *others])


def run_interop(script, *arguments, **variables):
    """Runs a script of tests/interop with additional environment variables. Raises AssertionError if it fails or is skipped."""
    status = subprocess.run([sys.executable, "-W", "ignore", INTEROP / script, *arguments], env={**os.environ, **variables}).returncode
    assert status == 0, f"{script} exited with status {status}"
