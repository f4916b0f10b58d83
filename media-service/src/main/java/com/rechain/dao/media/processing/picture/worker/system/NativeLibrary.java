package com.rechain.dao.media.processing.picture.worker.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.util.Objects.requireNonNull;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Calls functions of a C library by name. Many functions of libvips take options at the end: pairs
 * of a name and a value, closed by a null.
 */
public final class NativeLibrary {
    private final Linker linker = Linker.nativeLinker();
    private final SymbolLookup symbols;
    private final Map<String, MethodHandle> handles = new ConcurrentHashMap<>();

    private NativeLibrary(SymbolLookup symbols) {
        this.symbols = symbols;
    }

    static NativeLibrary standard() {
        return new NativeLibrary(Linker.nativeLinker().defaultLookup());
    }

    /** Loads a library. Throws {@link IllegalArgumentException} if it is not installed. */
    public static NativeLibrary load(String file) {
        return new NativeLibrary(SymbolLookup.libraryLookup(file, Arena.global()));
    }

    /**
     * Calls a function that returns an {@code int}.
     *
     * @param fixed the number of fixed parameters; the other arguments are variadic
     * @param arguments integers, longs, doubles and pointers
     */
    public int call(String function, int fixed, Object... arguments) {
        return (int) requireNonNull(invoke(function, JAVA_INT, fixed, arguments));
    }

    public MemorySegment callForPointer(String function, int fixed, Object... arguments) {
        return (MemorySegment) requireNonNull(invoke(function, ADDRESS, fixed, arguments));
    }

    public void run(String function, Object... arguments) {
        invoke(function, null, arguments.length, arguments);
    }

    private @Nullable Object invoke(
            String function, @Nullable MemoryLayout result, int fixed, Object... arguments) {
        List<MemoryLayout> layouts = new ArrayList<>();
        StringBuilder signature = new StringBuilder(function);
        for (Object argument : arguments) {
            MemoryLayout layout = layout(argument);
            layouts.add(layout);
            signature.append(layout);
        }
        MethodHandle handle =
                handles.computeIfAbsent(
                        signature.toString(), ignored -> link(function, result, fixed, layouts));
        try {
            return handle.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException("Failed to call " + function, e);
        }
    }

    private MethodHandle link(
            String function,
            @Nullable MemoryLayout result,
            int fixed,
            List<MemoryLayout> arguments) {
        MemoryLayout[] layouts = arguments.toArray(MemoryLayout[]::new);
        FunctionDescriptor descriptor =
                result == null
                        ? FunctionDescriptor.ofVoid(layouts)
                        : FunctionDescriptor.of(result, layouts);
        Linker.Option[] options =
                fixed < layouts.length
                        ? new Linker.Option[] {Linker.Option.firstVariadicArg(fixed)}
                        : new Linker.Option[0];
        return linker.downcallHandle(symbols.findOrThrow(function), descriptor, options);
    }

    private static MemoryLayout layout(Object argument) {
        return switch (argument) {
            case Integer ignored -> JAVA_INT;
            case Long ignored -> JAVA_LONG;
            case Double ignored -> JAVA_DOUBLE;
            case MemorySegment ignored -> ADDRESS;
            default -> throw new IllegalArgumentException("No argument of C: " + argument);
        };
    }
}
