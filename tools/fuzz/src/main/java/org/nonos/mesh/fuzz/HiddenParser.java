package org.nonos.mesh.fuzz;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.wire.Decoded;

/** A static method that is private to its package , and should not become public only to be fuzzed. */
record HiddenParser(Method method) {
    /** @param type is the class's name below {@code org.nonos.mesh} */
    static HiddenParser of(String type, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName("org.nonos.mesh." + type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return new HiddenParser(method);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An empty result and a {@link CallFailure} are refusals. */
    Decoded<Object> parse(Object... arguments) {
        try {
            Object result = method.invoke(null, arguments);
            return result.equals(Optional.empty()) ? Decoded.refused("malformed", "") : Decoded.ok(result);
        } catch (InvocationTargetException | IllegalAccessException e) {
            if (e.getCause() instanceof CallFailure refusal) {
                return Decoded.refused(refusal.code(), "");
            }
            throw new IllegalStateException(e);
        }
    }
}
