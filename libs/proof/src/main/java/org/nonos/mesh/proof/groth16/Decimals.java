package org.nonos.mesh.proof.groth16;

import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Numbers and points as snarkjs writes them: decimal texts, points as rows x, y, z with z = 1, numbers of G2's field as
 * rows of the real part and the imaginary one. Reading takes numbers without quotes too, and hexadecimal ones after
 * {@code 0x}, to the last digit; one that went through floating point is refused, since it may have lost some.
 */
public final class Decimals {

    /** Of p, the greater of the two moduli. */
    private static final int MAX_DIGITS = 115;

    private static final int COORDINATE_BYTES = 48;
    private static final int HEX = 16;
    private static final Pattern FLOATING =
            Pattern.compile("-?[0-9]++(\\.[0-9]++([eE][-+]?[0-9]++)?|[eE][-+]?[0-9]++)");
    private static final JsonTree ZERO = new JsonTree.Text("0");
    private static final JsonTree ONE = new JsonTree.Text("1");
    private static final JsonTree ONE_G2 = new JsonTree.Row(List.of(ONE, ZERO));

    private Decimals() {}

    static Decoded<G1Point> g1(JsonTree tree) {
        return g1Coordinates(tree, COORDINATE_BYTES).then(G1Point::decodeCoordinates);
    }

    /** Returns x and y as big-endian numbers of {@code width} bytes. The caller checks that they are a point. */
    public static Decoded<byte[]> g1Coordinates(JsonTree tree, int width) {
        List<JsonTree> parts = tree.items();
        if (parts.size() != 3 || !isOne(parts.get(2))) {
            return Decoded.refused("bad-point", "a point of G1 must be x, y and 1");
        }
        return coordinates(parts.subList(0, 2), width);
    }

    static Decoded<G2Point> g2(JsonTree tree) {
        return g2Coordinates(tree, COORDINATE_BYTES).then(G2Point::decodeCoordinates);
    }

    /** Works like {@link #g1Coordinates}, and puts the imaginary parts first. */
    public static Decoded<byte[]> g2Coordinates(JsonTree tree, int width) {
        List<JsonTree> parts = tree.items();
        if (parts.size() != 3
                || parts.stream().anyMatch(part -> part.items().size() != 2)
                || !isOne(parts.get(2).items().get(0))
                || !isZero(parts.get(2).items().get(1))) {
            return Decoded.refused("bad-point", "a point of G2 must be x, y and 1, each of two parts");
        }
        return coordinates(
                Stream.of(parts.get(0), parts.get(1))
                        .flatMap(part -> part.items().reversed().stream())
                        .toList(),
                width);
    }

    static Decoded<Scalar> scalar(JsonTree tree) {
        return number(tree, Scalar.ENCODED_BYTES, "bad-scalar", "a public input")
                .then(Scalar::decode);
    }

    private static boolean isOne(JsonTree tree) {
        return digits(tree).filter(BigInteger.ONE::equals).isPresent();
    }

    private static boolean isZero(JsonTree tree) {
        return digits(tree).filter(BigInteger.ZERO::equals).isPresent();
    }

    static JsonTree of(G1Point point) {
        List<JsonTree> parts = texts(point.coordinates());
        return new JsonTree.Row(List.of(parts.get(0), parts.get(1), ONE));
    }

    static JsonTree of(G2Point point) {
        List<JsonTree> parts = texts(point.coordinates());
        return new JsonTree.Row(List.of(
                new JsonTree.Row(List.of(parts.get(1), parts.get(0))),
                new JsonTree.Row(List.of(parts.get(3), parts.get(2))),
                ONE_G2));
    }

    static JsonTree of(Scalar number) {
        return new JsonTree.Text(new BigInteger(1, number.encode()).toString());
    }

    private static List<JsonTree> texts(byte[] coordinates) {
        return Stream.iterate(0, at -> at < coordinates.length, at -> at + COORDINATE_BYTES)
                .<JsonTree>map(at -> new JsonTree.Text(new BigInteger(1, coordinates, at, COORDINATE_BYTES).toString()))
                .toList();
    }

    private static Decoded<byte[]> coordinates(List<JsonTree> parts, int width) {
        ByteWriter all = new ByteWriter(parts.size() * width);
        for (JsonTree part : parts) {
            switch (number(part, width, "bad-point", "a coordinate")) {
                case Decoded.Ok<byte[]>(byte[] number) -> all.bytes(number);
                case Decoded.Refused<byte[]> refused -> {
                    return refused;
                }
            }
        }
        return Decoded.ok(all.toArray());
    }

    /** Big-endian, in so many bytes. */
    public static Decoded<byte[]> number(JsonTree tree, int bytes, String code, String what) {
        Optional<BigInteger> number = digits(tree).filter(found -> found.bitLength() <= bytes * Byte.SIZE);
        if (number.isEmpty()) {
            return Decoded.refused(
                    code,
                    what
                            + (isFloating(tree)
                                    ? " has a point or an exponent, so it may have lost digits: write all of them, in quotes"
                                    : " must be a whole number of at most " + bytes * Byte.SIZE + " bits, in quotes"));
        }
        byte[] out = new byte[bytes];
        byte[] signed = number.get().toByteArray();
        int count = Math.min(signed.length, bytes);
        System.arraycopy(signed, signed.length - count, out, bytes - count, count);
        return Decoded.ok(out);
    }

    /** Empty for what is no whole number, or has more digits than any that is due. */
    private static Optional<BigInteger> digits(JsonTree tree) {
        String literal = TypedText.strip(literal(tree));
        boolean hex = literal.startsWith("0x") || literal.startsWith("0X");
        String digits = hex ? literal.substring(2) : literal;
        boolean whole = !digits.isEmpty()
                && digits.length() <= MAX_DIGITS
                && digits.chars().allMatch(hex ? HexFormat::isHexDigit : digit -> digit >= '0' && digit <= '9');
        return whole ? Optional.of(new BigInteger(digits, hex ? HEX : 10)) : Optional.empty();
    }

    private static boolean isFloating(JsonTree tree) {
        return FLOATING.matcher(literal(tree)).matches();
    }

    /** As it was written, without quotes; empty for a table or a row. */
    static String literal(JsonTree tree) {
        return switch (tree) {
            case JsonTree.Text(String value) -> value;
            case JsonTree.Bare(String value) -> value;
            case JsonTree.Table table -> "";
            case JsonTree.Row row -> "";
        };
    }
}
