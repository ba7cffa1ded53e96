package dev.minidynamo.browser;

import dev.minidynamo.teaching.recording.DecimalText;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;

/** Writes records as JSON, in the same form as the server's library. */
public final class RecordJsonWriter {

    private final StringBuilder out = new StringBuilder(1 << 16);

    public static String of(Object value) {
        RecordJsonWriter json = new RecordJsonWriter();
        json.write(value);
        return json.out.toString();
    }

    private void write(Object value) {
        switch (value) {
            case String text -> text(text);
            case Enum<?> constant -> text(constant.toString());
            case Double number -> out.append(DecimalText.of(number));
            case List<?> list -> list(list);
            case Record fields -> record(fields);
            case null -> out.append("null");
            default -> out.append(value);
        }
    }

    private void list(List<?> list) {
        char before = '[';
        for (Object item : list) {
            out.append(before);
            write(item);
            before = ',';
        }
        out.append(list.isEmpty() ? "[]" : "]");
    }

    private void record(Record record) {
        char before = '{';
        for (Field field : record.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                out.append(before).append('"').append(field.getName()).append("\":");
                write(valueOf(field, record));
                before = ',';
            }
        }
        out.append('}');
    }

    private static Object valueOf(Field field, Record record) {
        try {
            return field.get(record);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private void text(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\');
            }
            out.append(c);
        }
        out.append('"');
    }
}
