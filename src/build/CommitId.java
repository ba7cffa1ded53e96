import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Records the commit from which the program is built. The plugin git-commit-id is not used, because
 * it names the wrong commit in a Git worktree.
 */
class CommitId {

    /** Fills in the property {@code build.commit}, unless Maven was given a commit. */
    static void writeInto(Path properties) throws IOException {
        String text = Files.readString(properties);
        Files.writeString(
                properties, text.replaceFirst("(?m)^build\\.commit=$", "build.commit=" + head()));
    }

    /** Returns the first eight digits, or an empty text without Git or without a history. */
    private static String head() {
        try {
            // Without --git-dir, Git would also search the folders around the sources.
            Process git =
                    new ProcessBuilder("git", "--git-dir=.git", "rev-parse", "--verify", "HEAD")
                            .start();
            String commit = git.inputReader().readLine();
            return commit == null ? "" : commit.substring(0, 8);
        } catch (IOException noGit) {
            return "";
        }
    }
}
