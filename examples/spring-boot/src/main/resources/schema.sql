CREATE TABLE IF NOT EXISTS documents (
  id     bigserial PRIMARY KEY,
  author text NOT NULL,
  text   text NOT NULL,
  words  int
);

CREATE TABLE IF NOT EXISTS counting_jobs (
  id       bigserial PRIMARY KEY,
  run_at   timestamptz NOT NULL DEFAULT now(),
  attempts int NOT NULL DEFAULT 0,
  done_at  timestamptz,
  error    text,
  document bigint NOT NULL REFERENCES documents
);
CREATE INDEX IF NOT EXISTS counting_jobs_due ON counting_jobs (run_at, id) WHERE done_at IS NULL;
