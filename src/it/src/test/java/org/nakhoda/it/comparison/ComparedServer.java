package org.nakhoda.it.comparison;

/** Who answers questions: a server, or what is known of one. */
interface ComparedServer {
    /** Makes the object that the next questions are about. */
    default void make(Sample sample) {}

    NormalizedResponse ask(ComparisonRequest question);

    default void remove(Sample sample) {}
}
