package dev.minidynamo.teaching.simulator;

import java.util.random.RandomGenerator;

/** Seeded random numbers: SplitMix64 (Steele, Lea, Flood, OOPSLA 2014). */
public final class SimRandom implements RandomGenerator {

    private long state;

    public SimRandom(long seed) {
        state = seed;
    }

    @Override
    public long nextLong() {
        state += 0x9e3779b97f4a7c15L;
        long z = state;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** Returns a number within {@code 0..bound-1}. */
    @Override
    public int nextInt(int bound) {
        return (int) Math.floorMod(nextLong() >>> 16, (long) bound);
    }

    /**
     * Fills the array exactly as the JDK's default method does. It is overridden because the
     * default method in browsers produces different bytes.
     */
    @Override
    public void nextBytes(byte[] bytes) {
        long word = 0;
        for (int i = 0; i < bytes.length; i++) {
            word = i % Long.BYTES == 0 ? nextLong() : word >>> Byte.SIZE;
            bytes[i] = (byte) word;
        }
    }

    /** Returns a new generator. Drawing numbers from it does not change the numbers of this one. */
    public SimRandom split() {
        return new SimRandom(nextLong());
    }
}
