package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.HexFormat;
import java.util.Optional;
import org.nonos.mesh.protocol.text.Plurals;

/** A reader demands this value at one place of a proof's statement. It is written {@code POSITION=VALUE}. */
public sealed interface FixedValue {

    /** Returns the index of the public input, or the offset in the journal. Both count from 0. */
    int position();

    /** Returns how many inputs or bytes the value covers. */
    int length();

    /** Says what the proof has at this place, or returns empty if it has the value. */
    Optional<String> mismatch(AttachedProof proof);

    default boolean covers(int place) {
        return place >= position() && place < position() + length();
    }

    /** A circuit's public input must be this number. */
    record Input(int position, BigInteger value) implements FixedValue {
        @Override
        public int length() {
            return 1;
        }

        @Override
        public Optional<String> mismatch(AttachedProof proof) {
            if (position >= proof.inputs().size()) {
                return Optional.of("has no public input " + position);
            }
            BigInteger found = proof.inputs().get(position);
            return found.equals(value)
                    ? Optional.empty()
                    : Optional.of("has " + found + " in public input " + position);
        }

        @Override
        public String toString() {
            return position + "=" + value;
        }
    }

    /** A program's journal must contain these bytes, which are given in lowercase hexadecimal digits. */
    record JournalBytes(int position, String hex) implements FixedValue {
        @Override
        public int length() {
            return hex.length() / 2;
        }

        @Override
        public Optional<String> mismatch(AttachedProof proof) {
            byte[] journal = proof.journal();
            if (position + length() > journal.length) {
                return Optional.of("has a journal of only " + Plurals.count(journal.length, "byte"));
            }
            String found = HexFormat.of().formatHex(journal, position, position + length());
            return found.equals(hex)
                    ? Optional.empty()
                    : Optional.of("has " + found + " at byte " + position + " of its journal");
        }

        @Override
        public String toString() {
            return position + "=" + hex;
        }
    }
}
