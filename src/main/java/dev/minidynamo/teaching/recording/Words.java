package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import java.util.List;

/**
 * The description of a message.
 *
 * @param kind ask, write, yes or no; determines the colour of the message
 * @param text the content of the message, worded to follow "n1 to n2: "
 */
public record Words(String kind, String label, String text) {

    public static final String ASK = "ask";
    public static final String WRITE = "write";
    public static final String YES = "yes";
    public static final String NO = "no";

    /** Stands for the answer to a client's request if there is none. */
    public static final Words SILENCE = new Words(NO, "silence", "there is no answer");

    private static final List<String> LEVELS =
            List.of("the root", "the groups", "the partitions", "the leaves");

    public Recording.Message message(int from, int to, int sent, int arrived) {
        return new Recording.Message(from, to, sent, arrived, kind, label, text);
    }

    public static Words of(Request request) {
        return switch (request) {
            case Request.Write write -> ofWrite(write);
            case Request.Update update ->
                    new Words(WRITE, "change", "change " + update.key() + " and assign a version");
            case Request.Read read -> new Words(ASK, "?", "what is " + read.key() + "?");
            case Request.Ping _ -> new Words(ASK, "♥", "are you there?");
            case Request.TreeHashes hashes ->
                    new Words(ASK, "#?", "the hashes of " + LEVELS.get(hashes.level()) + "?");
            case Request.LeafList _ -> new Words(ASK, "keys?", "which keys are in this leaf?");
            case Request.Fetch fetch ->
                    new Words(ASK, "fetch", "send " + count(fetch.tokens().size(), "key"));
            case Request.ConfirmTombstones _ ->
                    new Words(ASK, "forget?", "do you have these tombstones too?");
            case Request.ReapTombstones _ -> new Words(WRITE, "forget", "remove these tombstones");
            case Request.ShareRing _ -> new Words(ASK, "ring", "this is my ring");
            case Request.PrepareChange _ -> new Words(ASK, "ring?", "what is in your nodes.json?");
            case Request.ChangeRing _ -> new Words(ASK, "ring?", "change the ring");
            case Request.Scan _, Request.Inspect _ ->
                    new Words(ASK, "list", "which keys do you have?");
        };
    }

    private static Words ofWrite(Request.Write write) {
        String what = assignment(write.key(), write.cell());
        String text =
                write.hintFor() != null
                        ? "keep " + what + " as a hint for " + write.hintFor()
                        : switch (write.cause()) {
                            case CLIENT -> "store " + what;
                            case HINT -> "you missed this: " + what;
                            case READ_REPAIR -> "yours is old: " + what;
                            case ANTI_ENTROPY -> "copy " + what;
                        };
        return new Words(WRITE, VersionBook.label(write.cell()), text);
    }

    public static Words of(Reply reply) {
        return switch (reply) {
            case Reply.Written _ -> new Words(YES, "✓", "it is on my disk");
            case Reply.Superseded _ -> new Words(YES, "✓", "I already have a newer version");
            case Reply.Found found -> {
                String label = VersionBook.label(found.cell());
                yield new Words(YES, label, "I have " + VersionBook.text(found.cell()));
            }
            case Reply.Same _ -> new Words(YES, "same", "I have the same version");
            case Reply.Missing _ -> new Words(YES, "–", "I have nothing");
            case Reply.Refused refused -> new Words(NO, "✕", "no: " + refused.detail());
            case Reply.Failed failed -> new Words(NO, "✕", failed.detail());
            case Reply.Pong _ -> new Words(YES, "♥", "I am here");
            case Reply.Hashes hashes ->
                    new Words(YES, "#", count(hashes.hashes().size(), "hash", "hashes"));
            case Reply.LeafEntries leaf ->
                    new Words(YES, "keys", count(leaf.entries().size(), "key"));
            case Reply.Cells cells -> ofCells(cells.cells());
            case Reply.Confirmed _ -> new Words(YES, "✓", "here is an answer for each");
            case Reply.Done _ -> new Words(YES, "✓", "done");
            case Reply.SharedRing _ -> new Words(YES, "ring", "this is my ring");
            case Reply.Prepared _ -> new Words(YES, "ring", "this is in my nodes.json");
            case Reply.Page _, Reply.Inspected _ -> new Words(YES, "list", "these are my keys");
        };
    }

    private static Words ofCells(List<Reply.KeyCell> cells) {
        if (cells.size() == 1) {
            Reply.KeyCell only = cells.getFirst();
            return new Words(
                    WRITE, VersionBook.label(only.cell()), assignment(only.key(), only.cell()));
        }
        String keys = count(cells.size(), "key");
        return new Words(WRITE, keys, keys);
    }

    /** Returns what a write stores, such as "lunch = pizza". */
    public static String assignment(Key key, Cell cell) {
        return cell.hasValue() ? key + " = " + VersionBook.text(cell) : "the delete of " + key;
    }

    private static String count(int number, String one) {
        return count(number, one, one + "s");
    }

    private static String count(int number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }
}
