"""Key stores and trust stores for the interop tests, written by the JDK's keytool.

certificates.py issues the PEM files, which both kinds of server also accept. Prefer those: each call here starts a JVM."""
import pathlib
import subprocess

from certificates import openssl

PASSWORD = "changeit"
QUICK = ["-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-J-XX:-UsePerfData"]


def keytool(*arguments):
    """Runs keytool and returns its output."""
    done = subprocess.run(["keytool", *QUICK, *map(str, arguments)], capture_output=True, text=True, stdin=subprocess.DEVNULL)
    if done.returncode:
        raise AssertionError(f"keytool {arguments[0]}: {done.stdout}{done.stderr}")
    return done.stdout


def pkcs12(pem, path, password=PASSWORD, alias="key"):
    """Writes a PKCS12 key store with the key and the certificates of a file from Authority.issue(). It starts no JVM."""
    openssl("pkcs12", "-export", "-in", pem, "-out", path, "-name", alias, "-passout", f"pass:{password}")
    return pathlib.Path(path)


def key_store(pem, path, kind="JKS", password=PASSWORD, alias="key"):
    """Adds the key and the certificates of a file from Authority.issue() to a store, which is created if necessary."""
    source = pkcs12(pem, f"{path}.source", alias=alias)
    keytool("-importkeystore", "-noprompt", "-srckeystore", source, "-srcstoretype", "PKCS12", "-srcstorepass", PASSWORD,
            "-srcalias", alias, "-destkeystore", path, "-deststoretype", kind, "-deststorepass", password, "-destkeypass", password)
    source.unlink()
    return pathlib.Path(path)


def trust_store(certificate, path, kind="JKS", password=PASSWORD, alias="authority"):
    """Adds a trusted certificate to a store, which is created if necessary."""
    keytool("-importcert", "-noprompt", "-file", certificate, "-alias", alias, "-keystore", path, "-storetype", kind,
            "-storepass", password)
    return pathlib.Path(path)
