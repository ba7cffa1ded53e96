package dev.minidynamo.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/** The class for browsers does what that of the JVM does. */
class BytesTest {

    private static final String SOURCES = "src/browser/java/dev/minidynamo/store/model/";

    @TempDir private static Path folder;
    private static Class<?> plain;

    @BeforeAll
    static void compile() throws Exception {
        String[] arguments = {
            "-d", folder.toString(), SOURCES + "Bytes.java", SOURCES + "Xxh3.java"
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
        URL[] urls = {folder.toUri().toURL()};
        plain = new URLClassLoader(urls, null).loadClass(Bytes.class.getName());
    }

    private static Object plain(String name, Object... arguments) throws Exception {
        Method method =
                Stream.of(plain.getMethods())
                        .filter(one -> one.getName().equals(name))
                        .filter(one -> one.getParameterCount() == arguments.length)
                        .findFirst()
                        .orElseThrow();
        return method.invoke(null, arguments);
    }

    @Test
    void hashesAndChecksumsAreTheSame() throws Exception {
        byte[] bytes = random(4_000, 1);
        for (int length = 0; length < 3_000; length += length < 300 ? 1 : 37) {
            int from = length % 7;
            assertThat(plain("hash", bytes, from, length))
                    .as("hash of %d bytes", length)
                    .isEqualTo(Bytes.hash(bytes, from, length));
            byte[] head = Arrays.copyOf(bytes, length % 40);
            assertThat(plain("checksum", head, bytes, from, length))
                    .isEqualTo(Bytes.checksum(head, bytes, from, length));
        }
    }

    @Test
    void numbersAreReadAndWrittenAlike() throws Exception {
        byte[] bytes = random(100, 2);
        byte[] copy = bytes.clone();
        for (int at = 0; at <= 92; at++) {
            assertThat(plain("getLong", bytes, at)).isEqualTo(Bytes.getLong(bytes, at));
            assertThat(plain("getInt", bytes, at)).isEqualTo(Bytes.getInt(bytes, at));
            plain("putLong", copy, at, ~Bytes.getLong(bytes, 92 - at));
            Bytes.putLong(bytes, at, ~Bytes.getLong(bytes, 92 - at));
            plain("putInt", copy, at, at * 0x1234567);
            Bytes.putInt(bytes, at, at * 0x1234567);
            assertThat(copy).isEqualTo(bytes);
        }
    }

    @Test
    void arraysHaveTheSameOrder() throws Exception {
        byte[] one = {1, -1, 3};
        for (byte[] other :
                new byte[][] {{}, {1}, {1, 1}, {1, -1, 3}, {1, -1, 3, 0}, {-1}, {1, -2}}) {
            assertThat(Integer.signum((int) plain("compare", one, other)))
                    .isEqualTo(Integer.signum(Bytes.compare(one, other)));
        }
    }

    private static byte[] random(int length, long seed) {
        byte[] bytes = new byte[length];
        new SimRandom(seed).nextBytes(bytes);
        return bytes;
    }
}
