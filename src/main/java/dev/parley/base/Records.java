package dev.parley.base;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Copies Java records with changed components. It uses reflection, so it is meant for options, not
 * for hot paths.
 */
public final class Records {

  private Records() {}

  /**
   * A copy of a record in which some components have other values. Exceptions of the record's
   * constructor are rethrown unchanged.
   *
   * @param changes the name of each component to change, followed by its new value
   */
  @SuppressWarnings("unchecked")
  public static <R extends Record> R with(R record, Object... changes) {
    Class<?> type = record.getClass();
    RecordComponent[] components = type.getRecordComponents();
    Map<String, Object> values = new LinkedHashMap<>();
    try {
      for (RecordComponent component : components) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        values.put(component.getName(), accessor.invoke(record));
      }
      for (int i = 0; i < changes.length; i += 2) {
        String name = (String) changes[i];
        if (!values.containsKey(name)) {
          throw new IllegalArgumentException(
              type.getSimpleName() + " has no component " + name + ", only " + values.keySet());
        }
        values.put(name, changes[i + 1]);
      }
      Class<?>[] types =
          Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return (R) constructor.newInstance(values.values().toArray());
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof RuntimeException refusal) {
        throw refusal;
      }
      throw (Error) e.getCause();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy a " + type.getName(), e);
    }
  }
}
