"""Resolves Java class paths with Maven, and compiles the applications' drivers.

Everything is stored in ~/.cache/vivarium/maven, under a hash of its inputs. Maven runs only for a POM that it has not resolved
before, so later runs need no network. Maven's own settings choose the registry.
"""
import hashlib
import os
import pathlib
import subprocess
import tempfile

CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "vivarium/maven"
CONTROL = "3.9.6"  # The release of Apache ZooKeeper that Vivarium is compared with.
RESOLVE = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath"
# The other categories report defects of the applications' jars, such as a manifest that names a missing file.
WARNINGS = "-Xlint:all,-path,-classfile"


def cached(inputs, fill):
    """Returns the cache's folder for the text `inputs`. If there is none, `fill(folder)` creates its contents first."""
    folder = CACHE / hashlib.sha256(inputs.encode()).hexdigest()[:20]
    if folder.exists():
        return folder

    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as scratch:
        new = pathlib.Path(scratch, "new")
        new.mkdir()
        fill(new)
        if not folder.exists():  # Another run may have finished first.
            new.rename(folder)
    return folder


def run(*command, cwd=None):
    done = subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if done.returncode != 0:
        raise RuntimeError(f"{command[0]} failed:\n{done.stdout}")


def resolve(pom):
    """Returns the class path of the dependencies in the text of a POM."""
    def download(folder):
        (folder / "pom.xml").write_text(pom)
        run("mvn", "--batch-mode", "--quiet", "--update-snapshots", f"-Dmaven.repo.local={CACHE}/repository", RESOLVE,
            "-Dmdep.outputFile=classpath", cwd=folder)

    return (cached(pom, download) / "classpath").read_text()


def artifacts(*coordinates):
    """Returns the class path of artifacts, each given as "group:artifact:version", with their dependencies."""
    form = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
    dependencies = "".join(form.format(*each.split(":")) for each in coordinates)
    return resolve("<project><modelVersion>4.0.0</modelVersion><groupId>vivarium</groupId><artifactId>artifacts</artifactId>"
                   f"<version>1</version><dependencies>{dependencies}</dependencies></project>")


def zookeeper(version=CONTROL):
    """Returns the class path of an Apache ZooKeeper server, with the libraries that its POM leaves to the distribution."""
    return artifacts(f"org.apache.zookeeper:zookeeper:{version}", "io.dropwizard.metrics:metrics-core:4.2.30",
                     "org.xerial.snappy:snappy-java:1.1.10.5", "org.slf4j:slf4j-simple:2.0.13")


def application(folder):
    """Returns the class path of an application: its compiled drivers, its folder, and the dependencies in its pom.xml.

    The folder is included for resources such as a logging configuration."""
    folder = pathlib.Path(folder).resolve()
    jars = resolve((folder / "pom.xml").read_text())
    sources = sorted(folder.rglob("*.java"))

    def compile_into(classes):
        run("javac", "--release", "17", "-proc:none", WARNINGS, "-Werror", "-cp", jars, "-d", classes, *sources)

    drivers = [cached(jars + "".join(source.read_text() for source in sources), compile_into)] if sources else []
    return ":".join(map(str, [*drivers, folder, jars]))
