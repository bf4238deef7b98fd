package org.nonos.mesh.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Types are named as the field names them. A deprecated one keeps the name under which it was released. */
final class NamingRules {

    /** A line of the roll is a line. */
    @ArchTest
    static final ArchRule NO_TYPE_IS_NAMED_AFTER_AN_OFFICE = noClasses()
            .that()
            .areNotAnnotatedWith(Deprecated.class)
            .should()
            .haveNameMatching(".*(Desk|Book|Shelf|Duty|(?<!Roll)Line)")
            .because("the field says Service, Table, Store, Handler, Client or Subscription");

    @ArchTest
    static final ArchRule NO_TYPE_IS_A_MEETING_OR_A_KEEPER = noClasses()
            .that()
            .areNotAnnotatedWith(Deprecated.class)
            .should()
            .haveNameMatching(".*(Meeting|Keeper)[^.$]*")
            .because("the field says rendezvous and directory");

    private NamingRules() {}
}
