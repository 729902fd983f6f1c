package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.flowable;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;

/** {@link dev.parley.client.files.FileClient} for RxJava 3: sends and fetches files. */
@Stable
public final class FileClient {

  private final dev.parley.client.files.FileClient delegate;

  private FileClient(dev.parley.client.files.FileClient delegate) {
    this.delegate = delegate;
  }

  /** Wraps an object of the API with futures. */
  public static FileClient newInstance(dev.parley.client.files.FileClient delegate) {
    return new FileClient(delegate);
  }

  /** Creates a client that keeps the keys of unfinished uploads in a store. */
  public static FileClient of(EncryptedClient client, DeviceStore uploads) {
    return new FileClient(dev.parley.client.files.FileClient.of(client.getDelegate(), uploads));
  }

  /** The same object in the API with futures. */
  public dev.parley.client.files.FileClient getDelegate() {
    return delegate;
  }

  /** Sends files, and then a message with them. After a failure, subscribing again resumes. */
  public Single<Sent> send(
      Recipient to, List<FileUpload> files, Content.Text text, WriteConcern concern) {
    return single(() -> delegate.send(to, files, text, concern));
  }

  /** Ends an upload and withdraws its file. Disposing of {@link #send} does not. */
  public Completable cancel(FileUpload file) {
    return completable(() -> delegate.cancel(file));
  }

  /** Makes all nodes delete files that the user has sent to a chat. */
  public Completable withdraw(Recipient chat, List<Attachment> files) {
    return completable(() -> delegate.withdraw(chat, files));
  }

  /** Fetches a small file into memory. */
  public Single<byte[]> read(FileDownload file) {
    return single(() -> delegate.read(file));
  }

  /** Fetches the bytes from one position to before another. */
  public Single<byte[]> read(FileDownload file, long from, long to) {
    return single(() -> delegate.read(file, from, to));
  }

  /** The verified bytes of a file, with backpressure. */
  public Flowable<Buffer> stream(FileDownload file) {
    return flowable(() -> delegate.stream(file));
  }

  /** The same for a range. */
  public Flowable<Buffer> stream(FileDownload file, long from, long to) {
    return flowable(() -> delegate.stream(file, from, to));
  }

  /** Saves a file in a directory, and overwrites nothing. Subscribing again resumes. */
  public Single<Path> save(FileDownload file, Path directory) {
    return single(() -> delegate.save(file, directory));
  }

  /** Fetches a file, to send it to another chat. */
  public Single<FileUpload> copy(FileDownload file) {
    return single(() -> delegate.copy(file));
  }
}
