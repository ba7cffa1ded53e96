package dev.minidynamo.server.runtime;

/**
 * Ends the process that runs a server. It is a bean, so that tests can replace it and run many
 * servers in one JVM.
 */
public interface ServerProcess {

    /** The JVM, which runs only this server. */
    ServerProcess JVM =
            new ServerProcess() {
                @Override
                public void exit(int status) {
                    Thread.ofPlatform().name("exit").start(() -> System.exit(status));
                }

                @Override
                public void halt(int status) {
                    Runtime.getRuntime().halt(status);
                }

                @Override
                public void atExit(Runnable task) {
                    Runtime.getRuntime().addShutdownHook(new Thread(task, "at-exit"));
                }
            };

    /** Begins an orderly shutdown. Returns at once, because the shutdown needs the event loop. */
    void exit(int status);

    /** Ends the server at once, without an orderly shutdown. */
    void halt(int status);

    /** Runs a task during an orderly shutdown, also after a start that has failed. */
    void atExit(Runnable task);
}
