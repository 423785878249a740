package org.nakhoda.db.schema;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.boot.model.internal.BinderHelper;
import org.hibernate.engine.internal.ManagedTypeHelper;

/**
 * Hibernate attaches notes to the classes of values and annotations that it has seen. Where those are Java's or the server's, a note
 * keeps the whole application in memory, and Hibernate has no method to take it back.
 */
public final class HibernateCacheCleanup {
    private HibernateCacheCleanup() {}

    public static void remove() {
        Set<Class<?>> seen = new HashSet<>(Set.of(Object[].class, Integer.class, Long.class));
        for (Class<?> entity : HibernateDatabase.ENTITIES) {
            addAnnotations(entity, seen);
            for (Field column : entity.getDeclaredFields()) {
                addAnnotations(column, seen);
                seen.add(MethodType.methodType(column.getType()).wrap().returnType());
            }
        }
        Stream.of(BinderHelper.class, ManagedTypeHelper.class)
                .flatMap(keeper -> Stream.of(keeper.getDeclaredFields()))
                .filter(field -> field.getType() == ClassValue.class)
                .forEach(field -> seen.forEach(notes(field)::remove));
    }

    private static void addAnnotations(AnnotatedElement annotated, Set<Class<?>> seen) {
        for (Annotation annotation : annotated.getAnnotations()) {
            seen.add(annotation.annotationType());
        }
    }

    private static ClassValue<?> notes(Field field) {
        field.setAccessible(true);
        try {
            return (ClassValue<?>) field.get(null);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
