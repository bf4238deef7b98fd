package org.nonos.mesh.tests.runner;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Names a part of the tests, by one JUnit tag expression for the unit tests and one for the acceptance tests. An empty one selects nothing. */
enum Tier {
    QUICK("!slow", "main-job", "slow"),
    SLOW("!containers", "!containers", "containers"),
    UNIT(Tier.ANY_TAG, "", ""),
    NODES("", "!containers", ""),
    NETWORKS("", "containers & !images", ""),
    CONTAINERS("", "images", ""),
    EVERYTHING(Tier.ANY_TAG, Tier.ANY_TAG, "");

    static final String ANY_TAG = "any() | none()";

    final String unitTags;
    final String acceptanceTags;

    /** The summary says how to run the tests with this tag. */
    final String omittedTag;

    Tier(String unitTags, String acceptanceTags, String omittedTag) {
        this.unitTags = unitTags;
        this.acceptanceTags = acceptanceTags;
        this.omittedTag = omittedTag;
    }

    static Tier named(String name) {
        return Stream.of(values())
                .filter(it -> it.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no tier \"" + name + "\"; choose from " + List.of(values())));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
