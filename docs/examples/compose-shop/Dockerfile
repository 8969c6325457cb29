ARG PYTHON_IMAGE
FROM ${PYTHON_IMAGE}
RUN python3 -m pip install confluent-kafka pg8000
WORKDIR /shop
COPY api.py worker.py ./
