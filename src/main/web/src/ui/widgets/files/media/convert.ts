/**
 * Converts a video to H.264 in MP4 with the browser's own codecs. With its library, this is a large separate bundle, so
 * it must import nothing else of the web client.
 */
import {
  type AudioCodec,
  BlobSource,
  canEncodeAudio,
  Conversion,
  type ConversionOptions,
  Input,
  type InputAudioTrack,
  Logging,
  LogLevel,
  MATROSKA,
  MP4,
  Mp4OutputFormat,
  Output,
  QTFF,
  Quality,
  StreamTarget,
  type StreamTargetChunk,
  WEBM,
} from 'mediabunny';

export interface Target {
  /** The output size as displayed, after rotation. */
  readonly width: number;
  readonly height: number;
  /** The video bit rate, in bits per second. */
  readonly bitrate: number;
  /** The size limit. The conversion fails as soon as its output exceeds it. */
  readonly bytes: number;
}

/** The frame rate to which clearly faster videos are reduced. */
const FRAME_RATE = 30;
const CHUNK_BYTES = 4 * 1024 * 1024;

Logging.level = LogLevel.Silent;

/** Transcodes a video. Returns undefined after an abort, or if this browser cannot convert it with its audio. */
export async function convert(
  video: Blob,
  target: Target,
  progress: (part: number) => void,
  signal: AbortSignal,
): Promise<Blob | undefined> {
  // Ignore read-ahead errors, which recur when those bytes are needed.
  const source = new BlobSource(video, { handleUnhandledError: () => undefined });
  const input = new Input({ source, formats: [MP4, QTFF, WEBM, MATROSKA] });
  const result = new BlobWriter(target.bytes);
  const output = new Output({
    // With the index at the start, the library would hold the whole file in memory.
    format: new Mp4OutputFormat({ fastStart: false }),
    target: new StreamTarget(new WritableStream(result), { chunked: true, chunkSize: CHUNK_BYTES }),
  });
  try {
    const options = await optionsFor(input, target);
    const conversion = options && (await Conversion.init({ ...options, input, output }));
    if (!conversion?.isValid || conversion.discardedTracks.length > 0 || signal.aborted) return undefined;
    conversion.onProgress = progress;
    const cancelled = new Promise(resolve => signal.addEventListener('abort', resolve)).then(() => conversion.cancel());
    await Promise.race([conversion.execute(), cancelled]);
    return signal.aborted ? undefined : result.blob;
  } catch {
    // The library and the codecs throw all kinds of errors for a file that they cannot read.
    return undefined;
  } finally {
    input.dispose();
  }
}

async function optionsFor(
  input: Input,
  { width, height, bitrate }: Target,
): Promise<Omit<ConversionOptions, 'input' | 'output'> | undefined> {
  const track = await input.getPrimaryVideoTrack();
  // For transparency the library starts a worker, which the Content Security Policy forbids.
  if (!track || (await track.canBeTransparent())) return undefined;
  const { averagePacketRate } = await track.computePacketStats(2 * FRAME_RATE);
  return {
    tracks: 'primary',
    video: {
      codec: 'avc',
      ...{ width, height, fit: 'contain' as const },
      quality: new Quality({ bitrate }),
      frameRate: averagePacketRate > 1.2 * FRAME_RATE ? FRAME_RATE : undefined,
      // The frames are turned upright, so no player can get the rotation wrong.
      allowTransformationMetadata: false,
    },
    audio: async sound => ({ codec: await codecFor(sound) }),
    // Drops the location, the time and the camera's name.
    tags: {},
  };
}

/**
 * Chooses the audio codec. Only AAC plays everywhere, but not every browser can encode it. Audio that already has the
 * codec is copied.
 */
async function codecFor(sound: InputAudioTrack): Promise<AudioCodec> {
  const codec = await sound.getCodec();
  if (codec === 'aac' || (await canEncodeAudio('aac'))) return 'aac';
  return codec === 'mp3' ? codec : 'opus';
}

/** Collects the output. Each chunk becomes a Blob at once, which the browser may move out of memory. */
class BlobWriter {
  private parts: Blob[] = [];
  private size = 0;

  constructor(private readonly largest: number) {}

  get blob(): Blob {
    return new Blob(this.parts, { type: 'video/mp4' });
  }

  write({ data, position }: StreamTargetChunk): void {
    const end = position + data.length;
    if (position > this.size || end > this.largest) throw new RangeError('the chunk does not fit');
    if (position === this.size) {
      this.parts.push(new Blob([data]));
    } else {
      // At the end, the library fills in a length near the start.
      const { blob } = this;
      this.parts = [blob.slice(0, position), new Blob([data]), blob.slice(end)];
    }
    this.size = Math.max(this.size, end);
  }
}
