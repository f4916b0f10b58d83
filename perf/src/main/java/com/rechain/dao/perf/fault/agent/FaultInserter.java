package com.rechain.dao.perf.fault.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/** Makes the methods of one class call {@link CodeFaultHooks} first. */
final class FaultInserter implements ClassFileTransformer {
    private static final ClassDesc HOOKS = ClassDesc.of(CodeFaultHooks.class.getName());
    private static final MethodTypeDesc TAKES_ANYTHING =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);

    private final CodeFault fault;
    private final Path marker;

    /**
     * @param marker file that is created once the fault is inserted
     */
    FaultInserter(CodeFault fault, Path marker) {
        this.fault = fault;
        this.marker = marker;
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable Module module,
            @Nullable ClassLoader loader,
            String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (!fault.type().equals(name) || loader == null) {
            return null;
        }
        byte[] inserted = insert(bytes, loader);
        try {
            Files.writeString(marker, fault.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return inserted;
    }

    byte[] insert(byte[] bytes, ClassLoader loader) {
        ClassHierarchyResolver known =
                ClassHierarchyResolver.ofResourceParsing(loader)
                        .orElse(ClassHierarchyResolver.defaultResolver());
        ClassFile format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(known));
        ClassTransform inMethods =
                ClassTransform.transformingMethodBodies(this::isTarget, new AtEntry(fault));
        return format.transformClass(format.parse(bytes), inMethods);
    }

    private boolean isTarget(MethodModel method) {
        return method.methodName().equalsString(fault.method());
    }

    /**
     * Inserts a call to the hook, with the first local variable as argument: {@code this}, or the
     * first parameter of a static method.
     */
    private record AtEntry(CodeFault fault) implements CodeTransform {
        @Override
        public void atStart(CodeBuilder code) {
            code.aload(0).invokestatic(HOOKS, fault.hook(), TAKES_ANYTHING);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
        }
    }
}
