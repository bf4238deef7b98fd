pragma circom 2.1.0;

// A member's public id is the encryption of 0 under her secret, with the cipher MiMC and the exponent 5
// (Albrecht and others, IACR 2016/492). group.js computes the same function and supplies the round constants.
template MemberId(rounds, constants) {
    signal input secret;
    signal output id;

    signal square[rounds];
    signal fourth[rounds];
    signal fifth[rounds];
    var state = 0;
    for (var i = 0; i < rounds; i++) {
        var base = state + secret + constants[i];
        square[i] <== base * base;
        fourth[i] <== square[i] * square[i];
        fifth[i] <== fourth[i] * base;
        state = fifth[i];
    }
    id <== state + secret;
}

// A proof says: "I know the secret of one of these members, and I approve the file with this SHA-256."
// The members are compiled into the circuit, so the key's name identifies the group. As public inputs
// they would be the prover's choice, and --require does not look at those.
template Approval(size, members, rounds, constants) {
    signal input secret;
    signal input fileHash[2];
    signal output groupSize;

    // The product of the differences is 0 only if the id equals a member's id.
    signal id <== MemberId(rounds, constants)(secret);
    signal product[size + 1];
    product[0] <== 1;
    for (var i = 0; i < size; i++) {
        product[i + 1] <== product[i] * (id - members[i]);
    }
    product[size] === 0;

    // Each half of the hash appears in a constraint, so that any prover's setup binds the proof to it.
    signal bound[2];
    for (var i = 0; i < 2; i++) {
        bound[i] <== fileHash[i] * fileHash[i];
    }
    groupSize <== size;
}
