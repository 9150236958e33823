#!/usr/bin/env python3
"""Regenerates the key stores in this directory with the JDK's keytool. jks_test.cpp describes what they must contain.

    LC_ALL=C.UTF-8 generate.py BCPROV_JAR

The argument is Bouncy Castle's provider (Debian's libbcprov-java), which writes the BCFKS file. The keys protect nothing."""
import pathlib
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[2] / "interop"))
from stores import PASSWORD, keytool, trust_store  # noqa: E402

UNUSUAL_PASSWORD = "pässwörd-密码-🔑"


def add_key(store, alias, *options, password=PASSWORD, kind="JKS", days=36500):
    key_password = () if "-keypass" in options else ("-keypass", password)
    keytool("-genkeypair", "-keystore", store, "-storetype", kind, "-storepass", password, *key_password, "-alias", alias,
            "-dname", f"CN={alias}", "-validity", days, *(() if "-keyalg" in options else ("-keyalg", "EC")), *options)


def write_pkcs12():
    """Writes the keys of several.jks, a secret key and the trusted certificate CN=modern into several.p12."""
    store = HERE / "several.p12"
    for alias in ("expired", "self-signed", "client", "server"):
        keytool("-importkeystore", "-srckeystore", HERE / "several.jks", "-srcstorepass", UNUSUAL_PASSWORD, "-srcalias", alias,
                "-destkeystore", store, "-deststoretype", "PKCS12", "-deststorepass", PASSWORD, "-destkeypass", PASSWORD)
    keytool("-genseckey", "-keystore", store, "-storepass", PASSWORD, "-alias", "secret", "-keyalg", "AES", "-keysize", 128)
    with tempfile.TemporaryDirectory() as folder:
        certificate = pathlib.Path(folder) / "modern"
        keytool("-exportcert", "-keystore", HERE / "pkcs12.jks", "-storepass", PASSWORD, "-alias", "modern", "-file", certificate)
        trust_store(certificate, store, "PKCS12", alias="modern")


def main():
    for old in HERE.glob("*.*"):
        if old.suffix != ".py":
            old.unlink()
    several = HERE / "several.jks"
    unusual = ("-keystore", several, "-storepass", UNUSUAL_PASSWORD)
    add_key(several, "authority", "-ext", "bc:c", password=UNUSUAL_PASSWORD)
    add_key(several, "self-signed", password=UNUSUAL_PASSWORD)
    add_key(several, "expired", "-signer", "authority", "-startdate", "-2y", password=UNUSUAL_PASSWORD, days=1)
    add_key(several, "server", "-signer", "authority", "-ext", "eku=serverAuth", "-keyalg", "RSA", password=UNUSUAL_PASSWORD)
    add_key(several, "client", "-signer", "authority", "-ext", "eku=clientAuth", password=UNUSUAL_PASSWORD)
    add_key(HERE / "key-password.jks", "locked", "-keypass", "another")
    add_key(HERE / "pkcs12.jks", "modern", kind="PKCS12")
    with tempfile.TemporaryDirectory() as folder:
        for alias in ("authority", "self-signed"):
            certificate = pathlib.Path(folder) / alias
            keytool("-exportcert", *unusual, "-alias", alias, "-file", certificate)
            trust_store(certificate, HERE / "trust.jks", alias=alias)
        trust_store(certificate, HERE / "trust.jceks", "JCEKS")
        imported = ("-importcert", "-noprompt", "-file", certificate, "-storepass", PASSWORD)
        keytool(*imported, "-keystore", HERE / "trust.bcfks", "-storetype", "BCFKS", "-providerpath", sys.argv[1],
                "-providerclass", "org.bouncycastle.jce.provider.BouncyCastleProvider")
        keytool(*imported, "-keystore", HERE / "no-password.p12", "-storetype", "PKCS12",
                "-J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE", "-J-Dkeystore.pkcs12.macAlgorithm=NONE")
    keytool("-delete", *unusual, "-alias", "authority")
    write_pkcs12()


if __name__ == "__main__":
    main()
