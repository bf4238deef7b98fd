package org.nonos.mesh.trust.service;

import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.nonos.mesh.trust.fee.FeeMessage;
import org.nonos.mesh.trust.fee.FeeSettings;
import org.nonos.mesh.trust.fee.Price;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * The keys {@code mesh.trust.settlement.*}.
 *
 * @param desk where the operator's wallet program answers, on loopback; empty: bills are paid and marked by hand
 * @param method how money is paid; empty: none is taken or paid
 * @param price of 2²⁰ units in the currency's smallest coin: what the node asks, and the most that it pays
 * @param payAtMost coins a day that it pays without being told
 * @param within a bill goes out at a random time within this
 * @param note the request of a bill where there is no wallet program
 */
public record SettlementProperties(
        @DefaultValue("") String desk,
        @DefaultValue("") String method,
        @DefaultValue("") String currency,
        @DefaultValue("0") long price,
        @DefaultValue("0") long payAtMost,
        @Name("wait") @DefaultValue("1h") Duration within,
        @DefaultValue("") String note) {

    private static final String KEYS = "mesh.trust.settlement.";

    /** Throws one sentence that names the key when a value is out of range. */
    Optional<FeeSettings.Settlement> toSettings() {
        if (method.isBlank() && currency.isBlank() && price == 0 && desk.isBlank()) {
            return Optional.empty();
        }
        require(
                word(method).matches("[a-z0-9-]{1," + Price.MAX_METHOD_BYTES + "}"),
                "method must be a word of at most 16 letters, such as cashu or bank");
        require(
                word(currency).matches("[a-z0-9-]{1," + Price.MAX_CURRENCY_BYTES + "}"),
                "currency must be a word of at most 8 letters, such as sat");
        require(
                price >= 1 && price <= Price.MAX_AMOUNT,
                "price must be 1 to 2^38: the coins that 1,048,576 units cost");
        require(payAtMost >= 0, "pay-at-most must be 0 or more");
        require(!within.isNegative() && within.compareTo(Duration.ofDays(1)) <= 0, "wait must be 0s to 1d");
        require(
                WalletClient.isLine(note, FeeMessage.MAX_REQUEST_BYTES),
                "note must be one line of at most 2,048 bytes");
        return Optional.of(new FeeSettings.Settlement(
                new Price(word(method), word(currency), price),
                wallet().isPresent(),
                note,
                payAtMost,
                within.toMillis()));
    }

    /** Proofs of payment are money, and travel to it in the clear; so it must be on this machine. */
    Optional<URI> wallet() {
        if (desk.isBlank()) {
            return Optional.empty();
        }
        String text = desk.strip().replaceFirst("(?i)^(http://)?", "http://").replaceFirst("/*$", "/");
        require(
                text.matches("(?i)http://(127\\.0\\.0\\.1|localhost|\\[::1]):[1-9][0-9]{0,4}/[\\w/.-]*")
                        && URI.create(text).getPort() <= 65_535,
                "desk must be on loopback, such as http://127.0.0.1:3339");
        return Optional.of(URI.create(text));
    }

    private static String word(String typed) {
        return typed.strip().toLowerCase(Locale.ROOT);
    }

    private static void require(boolean holds, String sentence) {
        if (!holds) {
            throw new IllegalArgumentException(KEYS + sentence);
        }
    }
}
