package io.swell.shared.protocol;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.LATE_WAITS;
import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static io.swell.shared.load.LoadCounters.RUNNING;
import static io.swell.shared.load.LoadCounters.RUNNING_MICROS;

import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.routes.RoutesPiece;
import io.swell.shared.trace.ThreadContext;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.StringJoiner;

/** The complete text of a message, for comparisons: records may hold arrays, which compare by identity. */
public final class Spelled {

    private Spelled() {}

    public static String out(Object value) {
        if (value instanceof Record) {
            StringJoiner parts = new StringJoiner(", ", value.getClass().getSimpleName() + "(", ")");
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                parts.add(component.getName() + "=" + out(read(component, value)));
            }
            return parts.toString();
        }
        if (value instanceof Payload payload) {
            return out(payload.toWire());
        }
        if (value instanceof ThreadContext thread) {
            return out(thread.toWire());
        }
        if (value instanceof RoutesPiece piece) {
            return out(piece.columns());
        }
        if (value instanceof PackedLoad load) {
            return rows(load.unpacked());
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Spelled::out).toList().toString();
        }
        return value.getClass().isArray() ? array(value) : value.toString();
    }

    public static String rows(LoadColumns load) {
        StringJoiner columns = new StringJoiner(", ", "LoadColumns(", ")");
        columns.add("deployment=" + array(load.deployment()));
        columns.add("handles=" + array(load.handles()));
        columns.add("queued=" + array(load.column(QUEUED)));
        columns.add("running=" + array(load.column(RUNNING)));
        columns.add("queuedMicros=" + array(load.column(QUEUED_MICROS)));
        columns.add("runningMicros=" + array(load.column(RUNNING_MICROS)));
        columns.add("arrivals=" + array(load.column(ARRIVALS)));
        columns.add("completions=" + array(load.column(COMPLETIONS)));
        columns.add("failures=" + array(load.column(FAILURES)));
        columns.add("rejections=" + array(load.column(REJECTIONS)));
        columns.add("lateWaits=" + array(load.column(LATE_WAITS)));
        return columns.toString();
    }

    private static String array(Object array) {
        StringJoiner elements = new StringJoiner(", ", "[", "]");
        for (int i = 0; i < Array.getLength(array); i++) {
            elements.add(String.valueOf(Array.get(array, i)));
        }
        return elements.toString();
    }

    private static Object read(RecordComponent component, Object record) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true); // some records are private to their package
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(component + " cannot be read", e);
        }
    }
}
