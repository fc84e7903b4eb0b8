import { BinaryWriter } from '@kontiki/proto';
import { HistogramData, type Labels, type MetricFamily, type MetricSpec, type Series } from './metric-family.js';

/** The enum `io.prometheus.client.MetricType`. */
const TYPES: Readonly<Record<MetricSpec['type'], number>> = { counter: 0, gauge: 1, histogram: 4 };

/** Encodes families as `io.prometheus.client.MetricFamily`, each after its length. Those without series are omitted. */
export function exposeProtobuf(families: Iterable<MetricFamily>): Uint8Array {
  const writer = new BinaryWriter();
  for (const family of families) {
    const series = family.series();
    if (series.length === 0) continue;
    const { name, help, type } = family.spec;
    writer.fork().tag(NAME).string(name).tag(HELP).string(help).tag(TYPE).int32(TYPES[type]);
    for (const one of series) metric(writer, type, one);
    writer.join();
  }
  return writer.finish();
}

function metric(writer: BinaryWriter, type: MetricSpec['type'], { labels, cell }: Series): void {
  writer.tag(METRIC).fork();
  writeLabels(writer, labels);
  if (cell instanceof HistogramData) histogram(writer, cell);
  else double(writer.tag(type === 'gauge' ? GAUGE : COUNTER).fork(), VALUE, cell.value).join();
  writer.join();
}

function writeLabels(writer: BinaryWriter, labels: Labels): void {
  for (const [name, value] of Object.entries(labels)) {
    writer.tag(LABEL).fork().tag(LABEL_NAME).string(name).tag(LABEL_VALUE).string(value).join();
  }
}

/** The infinite bucket is omitted: its count is the total. */
function histogram(writer: BinaryWriter, data: HistogramData): void {
  const counts = data.cumulative();
  writer.tag(HISTOGRAM).fork().tag(COUNT).uint64Number(counts.at(-1)!);
  double(writer, SUM, data.sum);
  for (const [i, bound] of data.bounds.entries()) {
    double(writer.tag(BUCKET).fork().tag(COUNT).uint64Number(counts[i]!), UPPER_BOUND, bound).join();
  }
  writer.join();
}

function double(writer: BinaryWriter, tag: number, value: number): BinaryWriter {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value, true);
  return writer.tag(tag).raw(bytes);
}

const VARINT = 0;
const FIXED64 = 1;
const DELIMITED = 2;

// MetricFamily
const NAME = (1 << 3) | DELIMITED;
const HELP = (2 << 3) | DELIMITED;
const TYPE = (3 << 3) | VARINT;
const METRIC = (4 << 3) | DELIMITED;
// Metric
const LABEL = (1 << 3) | DELIMITED;
const GAUGE = (2 << 3) | DELIMITED;
const COUNTER = (3 << 3) | DELIMITED;
const HISTOGRAM = (7 << 3) | DELIMITED;
// LabelPair
const LABEL_NAME = (1 << 3) | DELIMITED;
const LABEL_VALUE = (2 << 3) | DELIMITED;
// Counter and Gauge
const VALUE = (1 << 3) | FIXED64;
// Histogram; its buckets have the same field for their count
const COUNT = (1 << 3) | VARINT;
const SUM = (2 << 3) | FIXED64;
const BUCKET = (3 << 3) | DELIMITED;
// Bucket
const UPPER_BOUND = (2 << 3) | FIXED64;
