package org.nakhoda.api.cel;

/** The least and the most that a size or a cost can be. What would overflow stays at the greatest number. */
record CostRange(long min, long max) {
    static final CostRange NONE = new CostRange(0, 0);
    static final CostRange ONE = new CostRange(1, 1);
    static final CostRange UNKNOWN = new CostRange(0, Long.MAX_VALUE);

    static CostRange exactly(long number) {
        return new CostRange(number, number);
    }

    static CostRange upTo(long number) {
        return new CostRange(0, number);
    }

    CostRange plus(CostRange other) {
        return new CostRange(sum(min, other.min), sum(max, other.max));
    }

    CostRange times(CostRange other) {
        return new CostRange(product(min, other.min), product(max, other.max));
    }

    /** Rounded up. */
    CostRange times(double factor) {
        return new CostRange(scaled(min, factor), scaled(max, factor));
    }

    /** What lies within this or the other. */
    CostRange or(CostRange other) {
        return new CostRange(Math.min(min, other.min), Math.max(max, other.max));
    }

    static long sum(long a, long b) {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }

    static long product(long a, long b) {
        return b != 0 && a > Long.MAX_VALUE / b ? Long.MAX_VALUE : a * b;
    }

    private static long scaled(long number, double factor) {
        double product = Math.ceil(number * factor);
        return product >= Long.MAX_VALUE ? Long.MAX_VALUE : (long) product;
    }
}
