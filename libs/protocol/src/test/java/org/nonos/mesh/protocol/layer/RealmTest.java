package org.nonos.mesh.protocol.layer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RealmTest {
    @Test
    void aRealmCanBeNamedByItsTag() {
        Realm named = new Realm("family");
        assertThat(new Realm("tag:" + named.tagHex()).tag()).isEqualTo(named.tag());
    }

    @Test
    void aNameThatOnlyResemblesATagIsHashed() {
        assertThat(new Realm("tag:abcd").tag()).hasSize(Realm.TAG_BYTES);
    }
}
