package dev.parley;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Copies options with changed fields, where the main code has no `with` method for them.
public final class OptionsEditor {

  private OptionsEditor() {}

  /// A copy of a record: `OptionsEditor.with(limits, "first", 1, "second", 2)`.
  public static <R extends Record> R with(R record, Object... namesAndValues) {
    Map<String, Object> values = components(record);
    for (int i = 0; i < namesAndValues.length; i += 2) {
      String name = (String) namesAndValues[i];
      if (!values.containsKey(name)) {
        throw new AssertionError(name + " is not one of " + values.keySet());
      }
      values.put(name, namesAndValues[i + 1]);
    }
    Class<?>[] types =
        Stream.of(record.getClass().getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      @SuppressWarnings("unchecked")
      R copy =
          (R)
              record
                  .getClass()
                  .getDeclaredConstructor(types)
                  .newInstance(values.values().toArray());
      return copy;
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException refused
          ? refused
          : new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  static Map<String, Object> components(Record record) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      try {
        values.put(component.getName(), component.getAccessor().invoke(record));
      } catch (ReflectiveOperationException e) {
        throw new AssertionError(e);
      }
    }
    return values;
  }
}
