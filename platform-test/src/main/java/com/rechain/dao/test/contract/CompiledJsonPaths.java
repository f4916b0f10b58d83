package com.rechain.dao.test.contract;

import groovy.lang.DelegatingMetaClass;
import groovy.lang.GroovyClassLoader;
import groovy.lang.GroovyShell;
import groovy.lang.GroovySystem;
import groovy.lang.MetaClass;
import groovy.lang.MetaClassRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.codehaus.groovy.runtime.InvokerHelper;
import org.jspecify.annotations.Nullable;

/**
 * Compiles each JSON path once. REST Assured evaluates a path as a script in a new {@link
 * GroovyShell}, which would compile it for every response.
 */
final class CompiledJsonPaths extends DelegatingMetaClass {
    /** REST Assured recognizes an unknown parameter of a path by this name in the error. */
    private static final String SCRIPT = "Script1.groovy";

    private final Map<String, Class<?>> scripts = new ConcurrentHashMap<>();

    private CompiledJsonPaths(MetaClass usual) {
        super(usual);
    }

    static synchronized void install() {
        MetaClassRegistry registry = GroovySystem.getMetaClassRegistry();
        MetaClass current = registry.getMetaClass(GroovyShell.class);
        if (!(current instanceof CompiledJsonPaths)) {
            registry.setMetaClass(GroovyShell.class, new CompiledJsonPaths(current));
        }
    }

    @Override
    public @Nullable Object invokeMethod(Object target, String method, Object[] arguments) {
        if (target instanceof GroovyShell shell
                && method.equals("evaluate")
                && arguments.length == 1
                && arguments[0] instanceof CharSequence path) {
            Class<?> script = scripts.computeIfAbsent(path.toString(), CompiledJsonPaths::compile);
            return InvokerHelper.createScript(script, shell.getContext()).run();
        }
        return super.invokeMethod(target, method, arguments);
    }

    private static Class<?> compile(String path) {
        return new GroovyClassLoader(GroovyShell.class.getClassLoader()).parseClass(path, SCRIPT);
    }
}
