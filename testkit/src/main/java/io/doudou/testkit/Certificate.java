package io.doudou.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;

/*
 * The JDK has no API that issues certificates, and its keytool takes half a second of CPU time for
 * each. So this class encodes the few fields of RFC 5280, 4.1, in DER.
 */
/**
 * The TLS certificate of a server in a test, and its private key.
 *
 * @param certificate a PEM file
 * @param key a PEM file
 */
public record Certificate(Path certificate, Path key) {

    private static final String PASSWORD = "changeit";

    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int OCTETS = 0x04;
    private static final int UTC_TIME = 0x17;
    private static final int SEQUENCE = 0x30;
    private static final int EMAIL = 0x81;
    private static final int DNS = 0x82;
    private static final int URI = 0x86;
    private static final int IP = 0x87;
    private static final int EXTENSIONS = 0xa3;

    private static final byte[] VERSION_3 = hex("a003020102");
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final byte[] CN_SERVER = hex("3011310f300d06035504031306736572766572");
    private static final byte[] KEY_IDENTIFIER = hex("0603551d0e");
    private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");

    /** From 2020 to the end of 2049. */
    private static final byte[] VALIDITY =
            der(
                    SEQUENCE,
                    der(UTC_TIME, "200101000000Z".getBytes(US_ASCII)),
                    der(UTC_TIME, "491231235959Z".getBytes(US_ASCII)));

    /**
     * Creates a self-signed certificate with a new key.
     *
     * @param folder gets a new folder with the files, which the caller removes
     * @param names the names and addresses of the server, such as {@code
     *     dns:localhost,ip:127.0.0.1}; the other kinds are {@code uri} and {@code email}
     * @throws IOException when a name is of another kind, or the files cannot be written
     */
    public static Certificate make(Path folder, String names)
            throws IOException, InterruptedException, GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var keys = generator.generateKeyPair();
        var signed = signed(keys, names);
        var store = Files.createTempDirectory(folder, "certificate").resolve("store");
        write(store, keys, signed);
        return new Certificate(
                pem(store, "CERTIFICATE", signed),
                pem(store, "PRIVATE KEY", keys.getPrivate().getEncoded()));
    }

    private static byte[] signed(KeyPair keys, String names)
            throws IOException, GeneralSecurityException {
        var open = keys.getPublic().getEncoded();
        var id = Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(open), 16);
        var extensions =
                der(
                        SEQUENCE,
                        der(SEQUENCE, KEY_IDENTIFIER, der(OCTETS, der(OCTETS, id))),
                        der(SEQUENCE, ALTERNATIVE_NAMES, der(OCTETS, alternativeNames(names))));
        // The first byte keeps the serial number positive.
        var serial = der(INTEGER, new byte[] {1}, id);
        var content =
                der(
                        SEQUENCE,
                        VERSION_3,
                        serial,
                        ECDSA_WITH_SHA256,
                        CN_SERVER,
                        VALIDITY,
                        CN_SERVER,
                        open,
                        der(EXTENSIONS, extensions));
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(content);
        return der(SEQUENCE, content, ECDSA_WITH_SHA256, der(BITS, new byte[1], signature.sign()));
    }

    private static byte[] alternativeNames(String names) throws IOException {
        var all = new ByteArrayOutputStream();
        for (var name : names.split(",", -1)) {
            var value = name.substring(name.indexOf(':') + 1);
            var kind = name.substring(0, name.length() - value.length());
            all.writeBytes(
                    switch (kind.toLowerCase(Locale.ROOT)) {
                        case "dns:" -> der(DNS, value.getBytes(US_ASCII));
                        case "ip:" -> der(IP, InetAddress.ofLiteral(value).getAddress());
                        case "uri:" -> der(URI, value.getBytes(US_ASCII));
                        case "email:" -> der(EMAIL, value.getBytes(US_ASCII));
                        default -> throw new IOException(name + " is no dns:, ip:, uri: or email:");
                    });
        }
        return der(SEQUENCE, all.toByteArray());
    }

    /**
     * Writes a key store for Java's TLS; as JKS, because PKCS #12 hashes its password at length.
     */
    private static void write(Path file, KeyPair keys, byte[] signed)
            throws IOException, GeneralSecurityException {
        var read = CertificateFactory.getInstance("X.509");
        X509Certificate[] chain = {
            (X509Certificate) read.generateCertificate(new ByteArrayInputStream(signed))
        };
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), PASSWORD.toCharArray(), chain);
        try (var out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
    }

    private static Path pem(Path beside, String what, byte[] bytes) throws IOException {
        var lines = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII));
        return Files.writeString(
                beside.resolveSibling(what.replace(' ', '-')),
                "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                        .formatted(what, lines.encodeToString(bytes), what));
    }

    /** An element of less than 64 KiB: its tag, its length in the shortest form, and its parts. */
    private static byte[] der(int tag, byte[]... parts) {
        var length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
