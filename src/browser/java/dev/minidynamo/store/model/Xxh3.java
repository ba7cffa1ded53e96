package dev.minidynamo.store.model;

/**
 * The 64-bit hash function XXH3, with the seed 0 and the default secret, as specified in
 * xxhash_spec.md of Yann Collet's xxHash.
 */
final class Xxh3 {

    private static final long PRIME32_1 = 0x9e3779b1L;
    private static final long PRIME32_2 = 0x85ebca77L;
    private static final long PRIME32_3 = 0xc2b2ae3dL;
    private static final long PRIME64_1 = 0x9e3779b185ebca87L;
    private static final long PRIME64_2 = 0xc2b2ae3d27d4eb4fL;
    private static final long PRIME64_3 = 0x165667b19e3779f9L;
    private static final long PRIME64_4 = 0x85ebca77c2b2ae63L;
    private static final long PRIME64_5 = 0x27d4eb2f165667c5L;

    private static final int STRIPE = 64;
    // The number of stripes in a block.
    private static final int STRIPES = 16;
    private static final long HALF = 0xffff_ffffL;

    private static final byte[] SECRET =
            bytes(
                    "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                            + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                            + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                            + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                            + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                            + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e");

    private Xxh3() {}

    static long hash(byte[] bytes, int from, int length) {
        if (length <= 16) {
            return ofFew(bytes, from, length);
        }
        if (length <= 240) {
            return ofSome(bytes, from, length);
        }
        return ofMany(bytes, from, length);
    }

    private static long ofFew(byte[] bytes, int from, int length) {
        int end = from + length;
        if (length > 8) {
            long low = little(bytes, from) ^ secret(24) ^ secret(32);
            long high = little(bytes, end - 8) ^ secret(40) ^ secret(48);
            return avalanche(length + Long.reverseBytes(low) + high + fold(low, high));
        }
        if (length >= 4) {
            long input = littleInt(bytes, end - 4) + (littleInt(bytes, from) << 32);
            long mixed = input ^ secret(8) ^ secret(16);
            mixed ^= Long.rotateLeft(mixed, 49) ^ Long.rotateLeft(mixed, 24);
            mixed *= 0x9fb21c651e98df25L;
            mixed = (mixed ^ (mixed >>> 35) + length) * 0x9fb21c651e98df25L;
            return mixed ^ mixed >>> 28;
        }
        if (length == 0) {
            return oldAvalanche(secret(56) ^ secret(64));
        }
        long input =
                (bytes[from] & 0xffL) << 16
                        | (bytes[from + length / 2] & 0xffL) << 24
                        | bytes[end - 1] & 0xffL
                        | (long) length << 8;
        return oldAvalanche(input ^ littleInt(SECRET, 0) ^ littleInt(SECRET, 4));
    }

    private static long ofSome(byte[] bytes, int from, int length) {
        int end = from + length;
        long sum = length * PRIME64_1;
        if (length <= 128) {
            for (int i = (length - 1) / 32; i >= 0; i--) {
                sum += mix(bytes, from + 16 * i, 32 * i);
                sum += mix(bytes, end - 16 * (i + 1), 32 * i + 16);
            }
            return avalanche(sum);
        }
        for (int i = 0; i < 8; i++) {
            sum += mix(bytes, from + 16 * i, 16 * i);
        }
        sum = avalanche(sum);
        for (int i = 8; i < length / 16; i++) {
            sum += mix(bytes, from + 16 * i, 16 * (i - 8) + 3);
        }
        return avalanche(sum + mix(bytes, end - 16, 119));
    }

    private static long ofMany(byte[] bytes, int from, int length) {
        long[] sums = {
            PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3, PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1
        };
        for (int stripe = 0; stripe < (length - 1) / STRIPE; stripe++) {
            add(sums, bytes, from + stripe * STRIPE, stripe % STRIPES * 8);
            if (stripe % STRIPES == STRIPES - 1) {
                scramble(sums);
            }
        }
        add(sums, bytes, from + length - STRIPE, SECRET.length - STRIPE - 7);
        long all = length * PRIME64_1;
        for (int i = 0; i < 8; i += 2) {
            all += fold(sums[i] ^ secret(11 + 8 * i), sums[i + 1] ^ secret(19 + 8 * i));
        }
        return avalanche(all);
    }

    private static void add(long[] sums, byte[] bytes, int at, int secretAt) {
        for (int i = 0; i < 8; i++) {
            long input = little(bytes, at + 8 * i);
            long mixed = input ^ secret(secretAt + 8 * i);
            sums[i ^ 1] += input;
            sums[i] += (mixed & HALF) * (mixed >>> 32);
        }
    }

    private static void scramble(long[] sums) {
        for (int i = 0; i < 8; i++) {
            long mixed = sums[i] ^ sums[i] >>> 47 ^ secret(SECRET.length - STRIPE + 8 * i);
            sums[i] = mixed * PRIME32_1;
        }
    }

    private static long mix(byte[] bytes, int at, int secretAt) {
        return fold(
                little(bytes, at) ^ secret(secretAt), little(bytes, at + 8) ^ secret(secretAt + 8));
    }

    /** Multiplies two numbers to 128 bits, and combines both halves of the product with XOR. */
    private static long fold(long a, long b) {
        long low = (a & HALF) * (b & HALF);
        long left = (a >>> 32) * (b & HALF) + (low >>> 32);
        long right = (a & HALF) * (b >>> 32) + (left & HALF);
        long high = (a >>> 32) * (b >>> 32) + (left >>> 32) + (right >>> 32);
        return a * b ^ high;
    }

    private static long avalanche(long hash) {
        long mixed = (hash ^ hash >>> 37) * 0x165667919e3779f9L;
        return mixed ^ mixed >>> 32;
    }

    /** Mixes the bits like the last step of XXH64. XXH3 does this for inputs of up to 3 bytes. */
    private static long oldAvalanche(long hash) {
        long mixed = (hash ^ hash >>> 33) * PRIME64_2;
        mixed = (mixed ^ mixed >>> 29) * PRIME64_3;
        return mixed ^ mixed >>> 32;
    }

    private static long secret(int at) {
        return little(SECRET, at);
    }

    /** Reads eight bytes as a little-endian number. */
    private static long little(byte[] bytes, int at) {
        return littleInt(bytes, at) | littleInt(bytes, at + 4) << 32;
    }

    private static long littleInt(byte[] bytes, int at) {
        return Integer.reverseBytes(Bytes.getInt(bytes, at)) & HALF;
    }

    private static byte[] bytes(String hex) {
        byte[] bytes = new byte[hex.length() / 2];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) Integer.parseInt(hex.substring(2 * i, 2 * i + 2), 16);
        }
        return bytes;
    }
}
