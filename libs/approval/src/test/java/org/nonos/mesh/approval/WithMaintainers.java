package org.nonos.mesh.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneLink;

/** Has eight keys, of which the first five make a policy with the threshold 2. */
abstract class WithMaintainers {

    static final long DAY = 86_400_000;
    static final Label STABLE = new Label("stable");
    static final ZoneAddress ADDRESS = ZoneLink.parse("pjrlwswdkeohln6x3mpbtbkrxsty7l5p5qhxu6fmeruuuwpegrwbpjelphg3etb")
            .asOptional()
            .orElseThrow()
            .address();
    static final Bytes32 ZONE = ADDRESS.id().hash();
    static final List<ApproverKey> KEYS =
            IntStream.range(0, 8).mapToObj(WithMaintainers::key).toList();
    static final PolicyChain FIRST = PolicyChain.create(2, publicKeys(0, 1, 2, 3, 4));

    final Random random = new Random(1);
    long nowMillis = 1_780_000_000_000L;

    private static ApproverKey key(int number) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) number);
        return new ApproverKey(seed);
    }

    static List<PublicBytes> publicKeys(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(KEYS::get)
                .map(ApproverKey::publicKey)
                .toList();
    }

    static ReleaseContent content(String version) {
        return ReleaseContent.of(version.getBytes(UTF_8), "shop", version);
    }

    /** Each statement is later than the one before, and lasts a day. */
    ReleaseStatement statement(String version) {
        long atMillis = nowMillis++;
        return new ReleaseStatement(ZONE, STABLE, atMillis, atMillis + DAY, content(version));
    }

    /** Collects these members' signatures without checking them. */
    Approvals signed(PolicyChain chain, ReleaseStatement statement, int... signers) {
        Approvals unsigned = new Approvals(chain, statement, List.of());
        return new Approvals(
                chain,
                statement,
                IntStream.of(signers)
                        .mapToObj(it -> unsigned.signedBy(KEYS.get(it), random)
                                .signatures()
                                .getFirst())
                        .toList());
    }

    PolicyChain changed(PolicyChain chain, List<PublicBytes> members, int... signers) {
        PolicyProposal proposal = PolicyProposal.of(chain, 2, members);
        return proposal.complete(IntStream.of(signers)
                .mapToObj(KEYS::get)
                .flatMap(it -> proposal.sign(it, random).stream())
                .toList());
    }
}
